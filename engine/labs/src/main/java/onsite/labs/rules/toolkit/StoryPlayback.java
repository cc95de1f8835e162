package onsite.labs.rules.toolkit;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Story;
import onsite.labs.world.StoryScript;

/// Plays a prepared story through a [StoryScript], so that [RandomFaultInjector] adds few faults or none. Checks that
/// need several fault-free seconds require such stories.
public final class StoryPlayback {
    private StoryPlayback() {}

    /// @param story with at least one request, and none before 3 ms. Idle clients send them
    public static Consumer<StoryScript> of(Story story) {
        List<ClientRequest> requests = story.requests().stream()
                .sorted(Comparator.comparingInt(ClientRequest::at))
                .toList();
        return script -> {
            story.faults().forEach(script::add);
            script.after(requests.getFirst().at() - 2, () -> ask(script, requests, 0, story));
        };
    }

    private static void ask(StoryScript script, List<ClientRequest> requests, int place, Story story) {
        ClientRequest request = requests.get(place);
        var _ = script.ask(request.server(), request.method(), request.arguments());
        if (place + 1 == requests.size()) {
            script.finish(story.last());
        } else {
            script.after(requests.get(place + 1).at() - request.at(), () -> ask(script, requests, place + 1, story));
        }
    }
}
