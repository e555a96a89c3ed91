#!/usr/bin/env escript
%%! +S 1 +SDio 1 +Q 1024 +P 4096 +sbwt none +sbwtdcpu none +sbwtdio none
%% One scheduler is enough, and the tables stay small however many files the container may open.
%%
%% The coordinator decides who belongs to the cluster. It alone knows the number of members, so another
%% number restarts no broker. It is deployed before the brokers, and is ready only when the surplus members
%% have left, so Covey stops none that a queue still needs. It keeps nothing, and no message passes through it.
-mode(compile).
-include("../member/shared.hrl").

main([]) ->
    start_client(),
    watch(number_in("MEMBERS"), unchecked).

watch(Wanted, Size) ->
    Next = case attempt(fun() -> look(Wanted, Size) end) of
        {error, Reason} ->
            say("a step failed and will be repeated: ~0tP", [Reason, 20]),
            Size;
        Checked -> Checked
    end,
    timer:sleep(1000),
    watch(Wanted, Next).

%% The cluster is shrunk only once, so that a coordinator with an older number undoes no growth.
look(Wanted, Size) ->
    Next = case Size of
        unchecked -> check_size(Wanted, ready_brokers());
        checked -> checked
    end,
    ok = file:write_file(?READY_FILE, ""),
    waiting(Wanted) =/= [] andalso admit(Wanted, ready_brokers()),
    Next.

refuse(Format, Values) ->
    say(Format, Values),
    halt(1).

number_of(Node) ->
    {match, [Digits]} = re:run(atom_to_list(Node), "--([0-9]+)[.]", [{capture, [1], list}]),
    list_to_integer(Digits).

%% Admitting members without data

waiting(Wanted) ->
    [Node || Number <- lists:seq(0, Wanted - 1), Node <- nodes_at(Number, "waiting")].

%% A cluster is founded only if no member has data. Otherwise there could be two.
admit(Wanted, []) ->
    case waiting(Wanted) of
        [First | _] = All when length(All) =:= Wanted ->
            say("member 0 founds the cluster", []),
            {door, First} ! {admit, []};
        _ -> ok
    end;
%% The members are listed first, so that the list cannot have the new broker of one that waits.
admit(Wanted, [Broker | _] = Contacts) ->
    Members = cluster_members(Broker),
    [admit_one(Node, Members, Contacts) || Node <- waiting(Wanted)].

%% The predecessor goes first: with both in the cluster, one more failure would cost the majority.
admit_one(Waiting, Members, [Broker | _] = Contacts) ->
    [forget(Broker, Node) || Node <- Members, number_of(Node) =:= number_of(Waiting)],
    say("member ~b joins", [number_of(Waiting)]),
    {door, Waiting} ! {admit, Contacts}.

forget(Broker, Node) ->
    say("the cluster forgets ~ts", [Node]),
    ok = call(Broker, ?STREAM_COORDINATOR, forget_node, [Node]),
    is_running(Node) andalso call(Node, rabbit, stop, []),
    ok = call(Broker, rabbit_db_cluster, forget_member, [Node, false]).

%% Shrinking

check_size(Wanted, []) ->
    case [Node || Node <- brokers(), number_of(Node) >= Wanted] of
        [] -> unchecked;
        _ -> refuse("the cluster cannot shrink to ~b while no broker is ready; repair it first", [Wanted])
    end;
check_size(Wanted, [Broker | _] = Ready) ->
    case lists:partition(fun(Node) -> number_of(Node) < Wanted end, cluster_members(Broker)) of
        {_, []} -> ok;
        {Staying, Leaving} ->
            refuse_without(Wanted, lists:seq(0, Wanted - 1) -- [number_of(Node) || Node <- Ready]),
            refuse_classic_queues(Broker, Leaving),
            shrink(Staying, Leaving)
    end,
    checked.

refuse_without(_, []) -> ok;
refuse_without(Wanted, [Number | _]) ->
    refuse("the cluster cannot shrink to ~b, because member ~b, which would stay, is not ready; "
           "repair or replace it first", [Wanted, Number]).

refuse_classic_queues(Broker, Leaving) ->
    [refuse("member ~b cannot leave, because it has the only copy of the classic ~ts; "
            "move its messages to a quorum queue and delete it", [number_of(node(Process)), Title])
     || #{type := rabbit_classic_queue, process := Process, title := Title, record := Record} <- queues(Broker),
        lists:member(node(Process), Leaving),
        call(Broker, amqqueue, is_durable, [Record]),
        not call(Broker, rabbit_amqqueue, is_exclusive, [Record])].

%% Dead members go first, so that each smaller group has a living majority.
shrink([Heir | _] = Staying, Leaving) ->
    {Living, Dead} = lists:partition(fun is_running/1, Leaving),
    [retire(Heir, Staying, Node) || Node <- Dead ++ Living].

retire(Heir, Staying, Node) ->
    say("member ~b hands over its replicas", [number_of(Node)]),
    _ = probe(Node, file, delete, [?READY_FILE]),
    hand_over_all(Staying, Node),
    [move_leader(Group, Node, Heir) || Group <- [?STREAM_COORDINATOR, ?METADATA_STORE]],
    forget(Heir, Node),
    %% If this member is wanted again, it starts as one without data.
    _ = probe(Node, file, delete, [?NAME_FILE]).

%% Looks again, because clients may have declared queues meanwhile.
hand_over_all([Broker | _] = Staying, Node) ->
    case [Queue || #{replicas := Replicas} = Queue <- replicated_queues(Broker), lists:member(Node, Replicas)] of
        [] -> ok;
        Queues ->
            [hand_over(Queue, Staying, Node) || Queue <- Queues],
            hand_over_all(Staying, Node)
    end.

%% The new replica is complete before the old one goes.
hand_over(#{replicas := Replicas} = Queue, [Broker | _] = Staying, Node) ->
    {Holders, Free} = lists:partition(fun(One) -> lists:member(One, Replicas) end, Staying),
    %% An even number means that an interrupted attempt has added the replica.
    IsAdded = length(Replicas) rem 2 =:= 0 andalso Holders =/= [],
    Added = case Free of
        [_ | _] when not IsAdded -> [lists:nth(rand:uniform(length(Free)), Free)];
        _ -> []
    end,
    [add_replica(Broker, Queue, One) || One <- Added],
    [await_copy(Queue, One) || One <- Holders ++ Added],
    case Queue of
        #{type := rabbit_quorum_queue, process := {Group, _}} -> move_leader(Group, Node, hd(Holders ++ Added));
        #{type := rabbit_stream_queue} -> ok
    end,
    remove_replica(Broker, Queue, Node).

%% A leader that removes itself may end before the others have heard of it.
move_leader(Group, From, To) ->
    await(io_lib:format("another leader of ~ts", [Group]), fun() ->
        case call(To, ra, members, [{Group, To}]) of
            {ok, _, {_, From} = Leader} -> call(To, ra, transfer_leadership, [Leader, {Group, To}]), false;
            {ok, _, _} -> true;
            {error, noproc} -> true
        end
    end).
