%% A node of a register of parcel lockers on Ra. A line "put LOCKER PARCEL" to port 7000 is a command.
-module(lockers).
-behaviour(ra_machine).
-export([main/0, init/1, apply/3]).

init(_) -> #{}.

apply(_Meta, {put, Locker, Parcel}, State) -> {State#{Locker => Parcel}, ok}.

main() ->
    %% By default nothing of Ra is shown, not even an election.
    logger:set_primary_config(level, info),
    logger:add_primary_filter(progress, {fun logger_filters:progress/2, stop}),
    logger:add_handler_filter(default, ra, {fun logger_filters:domain/2, {log, sub, [ra]}}),
    application:load(ra),
    application:set_env(ra, data_dir, "/srv/data"),
    {ok, _} = application:ensure_all_started(ra, permanent),
    {ok, _} = ra_system:start_default(),
    Members = [{lockers, N} || N <- [ra@ra1, ra@ra2, ra@ra3]],
    [net_adm:ping(N) || {_, N} <- Members],
    case ra:restart_server(default, id()) of
        ok -> ok;
        {error, _} ->
            ok = ra:start_server(default, lockers, id(), {module, ?MODULE, #{}}, Members),
            node() =:= ra@ra3 andalso ra:trigger_election(id())
    end,
    spawn(fun() ->
        {ok, Socket} = gen_tcp:listen(7000, [binary, {packet, line}, {active, false}, {reuseaddr, true}, {backlog, 128}]),
        logger:notice("lockers: ~s is serving on port 7000", [node()]),
        accept(Socket)
    end).

id() -> {lockers, node()}.

accept(Listening) ->
    {ok, Socket} = gen_tcp:accept(Listening),
    spawn(fun() -> serve(Socket, gen_tcp:recv(Socket, 0, 5000)), gen_tcp:close(Socket) end),
    accept(Listening).

serve(Socket, {ok, Line}) -> gen_tcp:send(Socket, answer(string:lexemes(Line, " \n")));
serve(_, _) -> ok.

answer([<<"leader">>]) -> reply(ra:members(id(), 2000));
answer([<<"put">>, Locker, Parcel]) ->
    Result = ra:process_command(id(), {put, Locker, Parcel}, 3000),
    element(1, Result) =:= ok orelse logger:warning("lockers: put ~s failed: ~0p", [Locker, Result]),
    reply(Result).

reply({ok, _, {_, Leader}}) -> io_lib:format("ok ~s~n", [Leader]);
reply(Failure) -> io_lib:format("~0p~n", [Failure]).
