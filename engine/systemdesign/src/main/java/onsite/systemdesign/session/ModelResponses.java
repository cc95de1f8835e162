package onsite.systemdesign.session;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Move;
import onsite.systemdesign.session.DesignEvent.Respond;

/// What a model has done as the interviewer so far.
public record ModelResponses(List<TimedEvent<DesignEvent>> events) {

    private Stream<TimedEvent<DesignEvent>> newestFirst() {
        return events.reversed().stream().filter(each -> each.event() instanceof Respond);
    }

    public Optional<Respond> latest() {
        return newestFirst().map(each -> (Respond) each.event()).findFirst();
    }

    /// Whether a model has said anything. Onsite then doesn't know which questions were asked, or which facts given.
    public boolean hasSpoken() {
        return newestFirst().anyMatch(each -> !((Respond) each.event()).words().isEmpty());
    }

    /// Whether the latest message is at this position or later, and has no reply of its own.
    public boolean hasMessageFrom(int position) {
        return events.reversed().stream()
                .limit(Math.max(0, events.size() - position))
                .map(TimedEvent::event)
                .filter(DesignEvent::isMessage)
                .findFirst()
                .filter(it ->
                        it instanceof DesignEvent.Talk talk && talk.reply().move() == Move.LISTEN)
                .isPresent();
    }
}
