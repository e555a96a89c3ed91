%% A backend that admits a user by any of its passwords, while its clients change to a new one.
%% RabbitMQ's own store has one password for each user.
-module(covey_passwords).
-export([user_login_authentication/2]).

user_login_authentication(Name, Props) ->
    Hashes = maps:get(Name, application:get_env(rabbit, covey_passwords, #{}), []),
    Given = proplists:get_value(password, Props),
    case (is_binary(Given) orelse is_list(Given)) andalso lists:member(crypto:hash(sha256, Given), Hashes) of
        true -> rabbit_auth_backend_internal:user_login_authentication(Name, []);
        false -> {refused, "user '~ts' - invalid credentials", [Name]}
    end.
