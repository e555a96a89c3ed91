%% Members and coordinator both use all of this. Their programs are Erlang scripts, because the official
%% image has no other language. They call the functions that rabbitmqctl calls, without starting a
%% virtual machine for each call, and use only those that RabbitMQ 4.2 and 4.3 both have.

-define(READY_FILE, os:getenv("READY_FILE")).
-define(NAME_FILE, "/var/lib/rabbitmq/node-name").
-define(STREAM_COORDINATOR, rabbit_stream_coordinator).
-define(METADATA_STORE, rabbitmq_metadata).
%% From this many replicas on, a queue survives the loss of one.
-define(REPLICAS, 3).

say(Format, Values) ->
    io:put_chars(standard_error, ["covey: ", io_lib:format(Format, Values), "\n"]).

%% Calls the function every second until it returns true, and says now and then what is missing.
await(What, Check) -> await(What, Check, 1).

await(What, Check, Round) ->
    case attempt(Check) of
        true -> ok;
        Outcome ->
            Round rem 30 =:= 0 andalso say("still waiting for ~ts (~0tP)", [What, Outcome, 20]),
            timer:sleep(1000),
            await(What, Check, Round + 1)
    end.

attempt(Step) ->
    try Step() catch _:Reason -> {error, Reason} end.

number_in(Variable) ->
    list_to_integer(os:getenv(Variable)).

%% Finding the members

start_node(Name, Options) ->
    Common = #{name_domain => longnames, hidden => true, net_ticktime => number_in("TICK_SECONDS")},
    {ok, _} = net_kernel:start(list_to_atom(Name), maps:merge(Common, Options)).

start_client() ->
    start_node("covey-" ++ random_hex(4) ++ "@client.invalid", #{dist_listen => false}).

random_hex(Bytes) ->
    binary_to_list(binary:encode_hex(crypto:strong_rand_bytes(Bytes), lowercase)).

call(Node, Module, Function, Arguments) ->
    erpc:call(Node, Module, Function, Arguments, 60000).

%% For a node that may be dead.
probe(Node, Module, Function, Arguments) ->
    attempt(fun() -> erpc:call(Node, Module, Function, Arguments, 5000) end).

host_of(Number) ->
    os:getenv("BROKERS") ++ "--" ++ integer_to_list(Number) ++ ".service.consul".

%% The Erlang nodes in the member's container whose names begin with the prefix.
nodes_at(Number, Prefix) ->
    Host = host_of(Number),
    case probe(node(), net_adm, names, [Host]) of
        {ok, Names} -> [list_to_atom(Name ++ "@" ++ Host) || {Name, _} <- Names, lists:prefix(Prefix, Name)];
        {error, _} -> []
    end.

brokers() ->
    [Node || Number <- lists:seq(0, number_in("MEMBERS_MOST") - 1), Node <- nodes_at(Number, "rabbit-")].

is_running(Node) ->
    probe(Node, rabbit, is_running, []) =:= true.

ready_brokers() ->
    [Node || Node <- brokers(), is_running(Node), probe(Node, filelib, is_file, [?READY_FILE]) =:= true].

%% What the majority has agreed on. It fails if the broker reaches no majority.
cluster_members(Broker) ->
    [_ | _] = call(Broker, rabbit_nodes, list_consistent_members, []).

%% Queues and their replicas

queues(Broker) ->
    [describe(Broker, Record) || Record <- call(Broker, rabbit_amqqueue, list, [])].

replicated_queues(Broker) ->
    [Queue || #{type := Type} = Queue <- queues(Broker), Type =/= rabbit_classic_queue,
              maps:get(replicas, Queue) =/= []].

describe(Broker, Record) ->
    {resource, VHost, queue, Name} = call(Broker, amqqueue, get_name, [Record]),
    #{vhost => VHost,
      name => Name,
      title => io_lib:format("queue '~ts' of virtual host '~ts'", [Name, VHost]),
      type => call(Broker, amqqueue, get_type, [Record]),
      process => call(Broker, amqqueue, get_pid, [Record]),
      replicas => call(Broker, rabbit_amqqueue, get_quorum_nodes, [Record]),
      record => Record}.

%% The new replica has no vote until it has caught up.
add_replica(Broker, #{type := rabbit_quorum_queue, vhost := VHost, name := Name}, Node) ->
    ok = call(Broker, rabbit_quorum_queue, add_member, [VHost, Name, Node, promotable, 20000]);
add_replica(Broker, #{type := rabbit_stream_queue, vhost := VHost, name := Name}, Node) ->
    ok = call(Broker, rabbit_stream_queue, add_replica, [VHost, Name, Node]).

remove_replica(Broker, #{type := rabbit_quorum_queue, vhost := VHost, name := Name}, Node) ->
    ok = call(Broker, rabbit_quorum_queue, delete_member, [VHost, Name, Node]);
remove_replica(Broker, #{type := rabbit_stream_queue, vhost := VHost, name := Name}, Node) ->
    ok = call(Broker, rabbit_stream_queue, delete_replica, [VHost, Name, Node]).

%% Waits until the node's replica has copied what the queue holds.
await_copy(#{type := rabbit_quorum_queue, process := {Group, _}, title := Title}, Node) ->
    await(["a copy of ", Title], fun() ->
        maps:get(membership, call(Node, ra, key_metrics, [{Group, Node}])) =/= promotable
    end);
await_copy(#{type := rabbit_stream_queue, title := Title} = Stream, Node) ->
    Goal = lists:max([-1 | [Offset || {_, Offset} <- offsets(Stream, Node)]]),
    await(["a copy of ", Title], fun() ->
        proplists:get_value(Node, offsets(Stream, Node), -1) >= Goal
    end).

offsets(#{vhost := VHost, name := Name}, Broker) ->
    Rows = [maps:from_list(Row) || Row <- call(Broker, rabbit_stream_queue, status, [VHost, Name])],
    [{Node, Offset} || #{node := Node, offset := Offset} <- Rows, is_integer(Offset)].
