%% A broker may stop if each group of replicas that it belongs to goes on without it. The groups are the
%% quorum queues, the streams, the coordination of streams, and Khepri.
%%
%% RabbitMQ's own `await_online_quorum_plus_one` would wait for ever for a queue with one or two replicas,
%% and takes a restarted replica for a whole one while it still fetches what it has missed.

%% A replica is current if it has, after this time, all that its group had before.
-define(LAG_MS, 1000).

answer([]) -> ok;
answer({error, Reason}) -> object("the broker cannot tell the state of its replicas: ~0tP", [Reason, 20]);
answer([Only]) -> object("~ts", [Only]);
answer([First | More]) -> object("~ts (and ~b more)", [First, length(More)]).

object(Format, Values) ->
    io:format(Format ++ "~n", Values),
    halt(1).

objections(Me) ->
    Members = cluster_members(Me),
    Groups = [Group || Group <- groups(Me), can_go_on(Group, Me, Members)],
    Running = lists:filter(fun is_running/1, Members),
    Goals = [{Group, lists:max([-1 | [At || {_, At} <- positions(Group, Me, Running)]])} || Group <- Groups],
    timer:sleep(?LAG_MS),
    [[Title, " ", Objection] || {#{title := Title} = Group, Goal} <- Goals,
                                Objection <- objection(Group, Me, Goal, positions(Group, Me, Running)),
                                not is_deleted(Group, Me)].

groups(Me) ->
    raft_group(Me, ?METADATA_STORE, "the metadata store")
        ++ raft_group(Me, ?STREAM_COORDINATOR, "the coordination of streams")
        ++ replicated_queues(Me).

%% The coordination of streams begins with the first stream.
raft_group(Me, Name, Title) ->
    case call(Me, ra, members, [{Name, Me}]) of
        {ok, Servers, _} -> [#{title => Title, process => {Name, Me}, replicas => [Node || {_, Node} <- Servers]}];
        {error, noproc} -> []
    end.

%% Waiting does not help a group that has too few other replicas even when all members run.
can_go_on(#{replicas := Replicas} = Group, Me, Members) ->
    Others = [Node || Node <- Replicas, Node =/= Me, lists:member(Node, Members)],
    lists:member(Me, Replicas) andalso length(Others) >= majority(Group).

majority(#{replicas := Replicas}) ->
    length(Replicas) div 2 + 1.

objection(#{replicas := Replicas} = Group, Me, Goal, Positions) ->
    Others = lists:keydelete(Me, 1, Positions),
    case {length(Others) >= majority(Group), [Node || {Node, At} <- Others, At < Goal]} of
        {false, _} ->
            Missing = Replicas -- [Me | [Node || {Node, _} <- Others]],
            [io_lib:format("would lose its majority, because its replica on ~ts does not run", [hd(Missing)])];
        {true, [Behind | _]} -> [io_lib:format("has a replica on ~ts that is still catching up", [Behind])];
        {true, []} -> []
    end.

%% Returns how far each replica that runs has come in the group's log.
positions(#{type := rabbit_stream_queue} = Stream, Me, _) ->
    case attempt(fun() -> offsets(Stream, Me) end) of
        {error, _} -> [];
        Offsets -> Offsets
    end;
positions(#{process := {Name, _}, replicas := Replicas}, _, Running) ->
    [{Node, At} || Node <- Replicas, lists:member(Node, Running),
                   At <- position(probe(Node, ra, key_metrics, [{Name, Node}]))].

position(#{state := noproc}) -> [];
position(#{state := State, membership := voter, last_applied := Index})
  when State =:= leader; State =:= follower -> [Index];
%% This replica reads its log, gets a snapshot, seeks a leader, or has no vote yet.
position(#{}) -> [-2];
position({error, _}) -> [].

%% Clients that declare and delete queues all the time would otherwise hold up every attempt.
is_deleted(#{record := Record}, Me) ->
    not call(Me, rabbit_amqqueue, exists, [call(Me, amqqueue, get_name, [Record])]);
is_deleted(_, _) -> false.
