#!/usr/bin/env escript
%%! +S 1 +SDio 1 +Q 1024 +P 4096 +sbwt none +sbwtdcpu none +sbwtdio none
%% One scheduler is enough, and the tables stay small however many files the container may open.
%%
%% This runs in a member's container: `enter` before the broker starts, `settle` beside it, and
%% `may-stop` before Covey stops it. `settle` may end at any point and begin again.
%%
%% The broker's name is drawn with its data and stored there. So the successor of a lost member is a
%% new node to Raft, and nobody takes a lost member that returns for its successor.
-mode(compile).
-include("shared.hrl").
-include("may-stop.hrl").

-define(CONTACTS_FILE, "/var/lib/rabbitmq/contacts").
%% A queue that has lost its majority must not keep a broker from serving the others.
-define(REPAIR_PATIENCE_MS, 90000).

main(["enter"]) ->
    await("this member's name in DNS", fun has_own_name/0),
    start_client(),
    case has_place() of
        true -> ok;
        false -> start_empty(await_admission())
    end,
    configure();
main(["settle"]) ->
    start_client(),
    Me = own_node(),
    await("the broker to start", fun() -> is_running(Me) end),
    await("the broker to join", fun() -> ensure_joined(Me) end),
    await("the users to be set", fun() -> set_users(Me) end),
    repair(Me, erlang:monotonic_time(millisecond) + ?REPAIR_PATIENCE_MS),
    await("the replicas to catch up", fun() -> await_copies(Me) end),
    ok = file:write_file(?READY_FILE, ""),
    say("~ts is ready", [Me]);
main(["may-stop"]) ->
    start_client(),
    %% The coordinator deletes this file in a member that it retires.
    filelib:is_file(?READY_FILE) andalso answer(attempt(fun() -> objections(own_node()) end)).

own_host() ->
    host_of(number_in("COVEY_MEMBER")).

own_address() ->
    {ok, Address} = inet:parse_address(os:getenv("HOST")),
    Address.

own_node() ->
    {ok, Name} = file:read_file(?NAME_FILE),
    binary_to_atom(Name).

%% Before the broker starts

has_own_name() ->
    inet:getaddrs(own_host(), inet) =:= {ok, [own_address()]}.

has_place() ->
    filelib:is_file(?NAME_FILE) andalso not is_forgotten(own_node()).

%% Without an answer the member starts with its data, as all do after a power cut.
is_forgotten(Me) ->
    Answer = attempt(fun() -> not lists:member(Me, cluster_members(hd(ready_brokers()))) end),
    Answer =:= true.

%% The coordinator names the brokers to join, or none to the member that founds the cluster.
await_admission() ->
    say("this member has no data of the cluster, and waits for the coordinator to admit it", []),
    ok = net_kernel:stop(),
    register(door, self()),
    Port = number_in("PORT_PEERS"),
    application:set_env([{kernel, [{inet_dist_listen_min, Port},
                                   {inet_dist_listen_max, Port},
                                   {inet_dist_use_interface, own_address()}]}]),
    start_node("waiting@" ++ own_host(), #{}),
    receive {admit, Contacts} -> Contacts end.

start_empty(Contacts) ->
    _ = file:delete(?NAME_FILE),
    _ = file:del_dir_r("/var/lib/rabbitmq/mnesia"),
    store(?CONTACTS_FILE, term_to_binary(Contacts)),
    store(?NAME_FILE, ["rabbit-", random_hex(4), "@", own_host()]).

%% After a power cut the file is whole or missing.
store(File, Content) ->
    ok = file:write_file(File ++ ".new", Content, [sync]),
    ok = file:rename(File ++ ".new", File).

%% Empty once the broker has joined.
contacts() ->
    case file:read_file(?CONTACTS_FILE) of
        {ok, Stored} -> binary_to_term(Stored);
        {error, enoent} -> []
    end.

%% rabbitmqctl reads the name from the same file. The first password only stands in for 'guest'.
configure() ->
    ok = file:write_file(os:getenv("RABBITMQ_CONF_ENV_FILE"), ["NODENAME=", atom_to_list(own_node()), "\n"]),
    Peers = [io_lib:format("cluster_formation.classic_config.nodes.~b = ~s~n", [Index, Node])
             || {Index, Node} <- lists:enumerate([own_node() | contacts()])],
    ok = file:write_file(os:getenv("RABBITMQ_CONFIG_FILES") ++ "/60-member.conf",
                         ["default_pass = ", random_hex(32), "\n", Peers]).

%% Beside the broker

%% Between two lone brokers, discovery lets the younger one join, so a wrong clock leaves this one alone.
ensure_joined(Me) ->
    case {contacts(), cluster_members(Me)} of
        {[Contact | _], [Me]} -> ok = call(Me, rabbit_db_cluster, join, [Contact, disc]);
        _ -> ok
    end,
    _ = file:delete(?CONTACTS_FILE),
    true.

set_users(Me) ->
    Users = [set_user(Me, os:getenv("ADMIN_USER"), <<"administrator">>, "password"),
             set_user(Me, os:getenv("METRICS_USER"), <<"monitoring">>, "metrics-password")],
    case [User || {_, [_, _ | _]} = User <- Users] of
        [] -> ok;
        Changing -> accept_all(Me, maps:from_list(Changing))
    end,
    true.

accept_all(Me, Hashes) ->
    {ok, Module, Code} = compile:file("/program/covey_passwords.erl", [binary]),
    {module, _} = call(Me, code, load_binary, [Module, "", Code]),
    ok = call(Me, application, set_env, [rabbit, covey_passwords, Hashes]),
    {ok, Backends} = call(Me, application, get_env, [rabbit, auth_backends]),
    Ours = {Module, rabbit_auth_backend_internal},
    ok = call(Me, application, set_env, [rabbit, auth_backends, [Ours | Backends -- [Ours]]]).

%% All brokers share the store, so it keeps the oldest password for those that are not replaced yet.
%% Only hashes leave this function, so no error can show a password.
set_user(Me, Name, Tag, Secret) ->
    Path = "/run/secrets/" ++ Secret,
    [Password | _] = All = [element(2, {ok, _} = file:read_file(File))
                            || File <- filelib:wildcard(Path ++ ".former-*") ++ [Path]],
    Salt = crypto:strong_rand_bytes(4),
    Hash = crypto:hash(sha256, [Salt, Password]),
    User = #{name => list_to_binary(Name),
             tags => Tag,
             password_hash => base64:encode(<<Salt/binary, Hash/binary>>),
             hashing_algorithm => <<"rabbit_password_hashing_sha256">>},
    ok = call(Me, rabbit_auth_backend_internal, put_user, [User, <<"covey">>]),
    {list_to_binary(Name), [crypto:hash(sha256, One) || One <- All]}.

repair(Me, Deadline) ->
    Failures = case attempt(fun() -> repair_all(Me) end) of
        {error, Reason} -> [{"the queues", Reason}];
        Some -> Some
    end,
    case Failures =/= [] andalso erlang:monotonic_time(millisecond) < Deadline of
        true -> timer:sleep(1000), repair(Me, Deadline);
        false -> [say("could not repair ~ts: ~0tP", [Title, Why, 20]) || {Title, Why} <- Failures]
    end.

%% Queues are listed first, so that no member that joins meanwhile counts as forgotten.
repair_all(Me) ->
    Queues = replicated_queues(Me),
    Members = cluster_members(Me),
    Steps = [{Title, fun() -> repair_queue(Me, Queue, Members) end} || #{title := Title} = Queue <- Queues]
        ++ [{"the coordination of streams", fun() -> check_streams(Me, Queues) end}],
    [{Title, Reason} || {Title, Step} <- Steps, {error, Reason} <- [attempt(Step)]].

%% Drops the replicas of forgotten members, and adds one here if the queue has too few or an even number.
repair_queue(Me, #{replicas := Replicas} = Queue, Members) ->
    {Kept, Forgotten} = lists:partition(fun(Node) -> lists:member(Node, Members) end, Replicas),
    [remove_replica(Me, Queue, Node) || Node <- Forgotten],
    IsShort = length(Kept) < ?REPLICAS orelse length(Kept) rem 2 =:= 0,
    IsShort andalso not lists:member(Me, Kept) andalso add_replica(Me, Queue, Me).

%% Streams share one more Raft group, which adds a new member by itself within a few seconds.
check_streams(Me, Queues) ->
    case [Queue || #{type := rabbit_stream_queue} = Queue <- Queues] of
        [] -> ok;
        _ ->
            {ok, Voters, _} = call(Me, ra, members, [{?STREAM_COORDINATOR, Me}]),
            true = lists:keymember(Me, 2, Voters)
    end.

await_copies(Me) ->
    [await_copy(Queue, Me) || #{replicas := Replicas} = Queue <- replicated_queues(Me), lists:member(Me, Replicas)],
    true.
