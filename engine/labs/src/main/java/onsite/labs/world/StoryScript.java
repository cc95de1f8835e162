package onsite.labs.world;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Builds a story while it runs, so that a fault or a request can wait for the right moment, such as an election.
/// Afterward, [SimulatedRun#recordedStory] is an ordinary story that reproduces the run.
///
/// Callbacks run at the end of a millisecond, and whatever they add begins after that.
public final class StoryScript {
    private final SimulatedRun run;
    private boolean finished;

    StoryScript(SimulatedRun run) {
        this.run = run;
    }

    public SimulatedRun run() {
        return run;
    }

    public void after(int milliseconds, Runnable then) {
        run.agenda.late(run.now() + milliseconds, "", () -> {
            if (!finished) {
                then.run();
            }
        });
    }

    /// Polls the condition every millisecond, and continues after `limit` milliseconds anyway.
    public void when(BooleanSupplier condition, int limit, Runnable then) {
        if (condition.getAsBoolean() || limit <= 0) {
            then.run();
        } else {
            after(1, () -> when(condition, limit - 1, then));
        }
    }

    /// @param fault begins after this millisecond, unless the run hasn't begun
    public void add(Fault fault) {
        run.strikes.add(fault);
    }

    /// Ends a network fault after this millisecond, if it lasts that long.
    public void end(Fault fault) {
        run.faults.shorten(fault, run.now() + 1);
    }

    /// Sends a request from the first idle client in 2 ms, so that it follows every response in flight.
    public ClientRequest ask(String server, String method, List<?> arguments) {
        var request = ClientRequest.of(run.now() + 2, run.clients.firstIdle(), server, method, arguments.toArray());
        Story story = run.story();
        var requests = new ArrayList<>(story.requests());
        requests.add(request);
        run.rewrite(story.with(requests, story.faults()));
        run.clients.add(request);
        return request;
    }

    public boolean hasEnded(ClientRequest request) {
        return run.answers().stream().anyMatch(it -> it.request().equals(request));
    }

    /// Call it right after [#ask], because a story goes on only while it has requests.
    public void finish(List<ClientRequest> last) {
        Story story = run.story();
        run.rewrite(new Story(story.servers(), story.seed(), story.requests(), story.faults(), last));
        run.clients.expectMore(false);
        finished = true;
    }
}
