package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.html.Html;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.rounds.Conversation;
import onsite.app.platform.rounds.ConversationLine;
import onsite.coach.session.TimedEvent;
import onsite.interviewer.Interviewer;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.interviewing.DesignBriefing;
import onsite.systemdesign.interviewing.DesignProbes;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The conversation of a design interview, which is stored among its other events.
record DesignConversation(Session<DesignEvent, DesignSession> session) implements Conversation {
    private static final String NO_HINT = "There are no more hints for this part.";

    private DesignSession now() {
        return session.state();
    }

    /// Stores events after whatever else has arrived since the snapshot, unless the interview is over by now.
    static Session<DesignEvent, DesignSession> append(
            Session<DesignEvent, DesignSession> session,
            Function<Session<DesignEvent, DesignSession>, List<DesignEvent>> events) {
        session.store().journal().inTransaction(() -> {
            Session<DesignEvent, DesignSession> latest = session.reloaded();
            if (!latest.state().isOver()) {
                latest.appendAll(events.apply(latest));
            }
        });
        return session.reloaded();
    }

    /// A line's number is its index.
    @Override
    public List<ConversationLine> lines() {
        List<ConversationLine> lines = new ArrayList<>();
        for (Line line : now().lines()) {
            String id = (line.byCandidate() ? "said-" : "reply-") + lines.size();
            var text = new Html("<p>" + Html.escaped(line.words()).text() + "</p>");
            lines.add(new ConversationLine(lines.size(), id, line, text));
        }
        return lines;
    }

    @Override
    public List<String> failuresAfter(ConversationLine line) {
        return now().transcript().failuresAfter(line.seq());
    }

    @Override
    public Optional<Turn> latestTurn() {
        return now().responses().latest().map(it -> new Turn(it.model(), it.words(), it.failure()));
    }

    @Override
    public Mark mark() {
        return new Mark(session.events().size(), 0);
    }

    @Override
    public boolean hasNews() {
        return now().responses()
                .hasMessageFrom(now().responses()
                        .latest()
                        .map(DesignEvent.Respond::seen)
                        .orElse(0));
    }

    @Override
    public boolean hasNewsSince(Mark mark) {
        return now().responses().hasMessageFrom(mark.events());
    }

    @Override
    public void hear(String text, boolean transcribed) {
        append(session, _ -> List.of(DesignEvent.Talk.message(text, transcribed)));
    }

    @Override
    public boolean withdraw(int line) {
        Optional<ConversationLine> latest =
                lines().reversed().stream().filter(ConversationLine::mine).findFirst();
        if (hasMovedOn() || latest.filter(message -> message.seq() == line).isEmpty()) {
            return false;
        }
        append(session, _ -> List.of(new DesignEvent.Withdraw()));
        return true;
    }

    /// Since the candidate's latest message.
    private boolean hasMovedOn() {
        return session.events().reversed().stream()
                .map(TimedEvent::event)
                .takeWhile(event -> !event.isMessage())
                .anyMatch(event -> event instanceof DesignEvent.Go
                        || event instanceof DesignEvent.Next
                        || event instanceof DesignEvent.Run
                        || event instanceof DesignEvent.Simulate
                        || event instanceof DesignEvent.Review
                        || event instanceof DesignEvent.Choose);
    }

    /// Never says the same thing twice in a row.
    @Override
    public void say(Reply reply) {
        append(
                session,
                latest -> latest.state().lines().getLast().words().equals(reply.words())
                        ? List.of()
                        : List.of(DesignEvent.Talk.unprompted(reply)));
    }

    @Override
    public void store(Turn turn, Mark seen) {
        append(
                session,
                _ -> List.of(new DesignEvent.Respond(turn.words(), turn.model(), turn.failure(), seen.events())));
    }

    @Override
    public List<PreparedQuestion> questions() {
        return now().interview().facts(now().level()).stream()
                .filter(fact -> !now().hasAsked(fact))
                .map(fact -> new PreparedQuestion(fact.id(), fact.asks().getFirst(), String.join(" ", fact.asks())))
                .toList();
    }

    @Override
    public boolean isBrowsing() {
        return session.events().getLast().event() instanceof DesignEvent.Talk talk
                && !talk.reply().facts().isEmpty();
    }

    /// The question is a prepared one, so it mustn't pass for the candidate's own words.
    @Override
    public boolean answer(String question) {
        Optional<HiddenRequirement> fact = now().interview().facts(now().level()).stream()
                .filter(each -> each.id().equals(question))
                .findFirst();
        if (fact.isPresent() && !now().hasAsked(fact.get())) {
            String words = "You picked “%s” %s"
                    .formatted(
                            fact.get().asks().getFirst(),
                            now().scale().fill(fact.get().answer()));
            say(Reply.of(Move.ANSWER, words).withFacts(List.of(question)));
        }
        return fact.isPresent();
    }

    @Override
    public Optional<Reply> nextProbe() {
        return new DesignProbes(now()).next();
    }

    /// Finding out may take a simulation, so [#giveHint] says if there's none.
    @Override
    public boolean hasHint() {
        return true;
    }

    @Override
    public int hintsGiven() {
        return now().transcript().help().size();
    }

    @Override
    public void giveHint() {
        say(DesignTrials.hints(now()).next().orElse(Reply.of(Move.ANSWER, NO_HINT)));
    }

    @Override
    public Optional<Interviewer> interviewer(Setting setting) {
        return Optional.of(
                new DesignBriefing(now()).interviewer(setting.brief(), setting.company(), setting.left(), List.of()));
    }
}
