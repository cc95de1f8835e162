package onsite.systemdesign.session;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Move;
import onsite.systemdesign.session.DesignEvent.Respond;

/// What a model has done as the interviewer so far, and whether it's its turn.
public record ModelResponses(List<TimedEvent<DesignEvent>> events) {
    private static final Duration WARNING = Duration.ofMinutes(5);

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

    public boolean hasFailed() {
        return latest().filter(it -> !it.failure().isEmpty()).isPresent();
    }

    /// True if a message is unanswered, once when five minutes are left, and once when the time is up. After a failure,
    /// it takes a new message.
    public boolean isDue(Instant now, Instant end) {
        Instant spoke = newestFirst().map(TimedEvent::at).findFirst().orElse(Instant.MIN);
        boolean isTime = Stream.of(end.minus(WARNING), end).anyMatch(it -> spoke.isBefore(it) && !now.isBefore(it));
        return hasUnanswered() || (isTime && !hasFailed());
    }

    private boolean hasUnanswered() {
        return events.reversed().stream()
                .limit(Math.max(0, events.size() - latest().map(Respond::seen).orElse(0)))
                .map(TimedEvent::event)
                .filter(DesignEvent::isMessage)
                .findFirst()
                .filter(it ->
                        it instanceof DesignEvent.Talk talk && talk.reply().move() == Move.LISTEN)
                .isPresent();
    }
}
