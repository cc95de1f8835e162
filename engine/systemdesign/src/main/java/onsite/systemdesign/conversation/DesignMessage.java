package onsite.systemdesign.conversation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.session.DesignSession;

/// A candidate's message as the built-in interviewer of a design understands it.
///
/// @param explains whether it has words about the design
/// @param facts the ids of those that it asks for
/// @param answer to its questions; empty if it has none, or nothing prepared fits
/// @param guess the prepared question that it may mean, if none is a sure match
public record DesignMessage(
        CandidateMessage wording, boolean explains, List<String> facts, String answer, Optional<String> guess) {
    /// A message this short may ask without a question mark, and a longer one says more than "I'm done."
    private static final int SHORT_WORDS_MAX = 8;

    /// A question about the requirements can be worded like any of these.
    private static final Set<DialogueAct> MAY_ASK_FACT = Set.of(
            DialogueAct.QUESTION,
            DialogueAct.STATEMENT,
            DialogueAct.ASK_ADVICE,
            DialogueAct.MAY_PROCEED,
            DialogueAct.MAY_LOOK_UP,
            DialogueAct.MAY_USE_LIBRARY,
            DialogueAct.MAY_CHANGE_INPUT,
            DialogueAct.RESTATE);

    private static final Pattern SYSTEM_TIME = Pattern.compile("(?i)\\bhave (?:to|before|until) (?!finish|go\\b)");

    private static final String MAY_START = "(?:should|shall|can|may) (?:i|we) (?:start|begin|move on to)";
    private static final String NEXT_STEP = "(?:the )?(?:draw|design|estimat|sketch)";
    private static final Pattern READY =
            Pattern.compile("(?i)\\b(?:" + MAY_START + " " + NEXT_STEP + "|i know enough)");

    private static final String PRESENTS = "that.?s (?:my|the) (?:whole |final )?design";
    private static final String FINISHED = "(?:design|drawing) is (?:done|finished|ready)";
    private static final String ASKS_IF_RIGHT = "is (?:my|the|this) (?:design|drawing) (?:right|ok|okay|good|correct)";
    private static final Pattern WANTS_APPROVAL = Pattern.compile("(?i)\\b" + ASKS_IF_RIGHT + "\\W*$");
    private static final Pattern DONE =
            Pattern.compile("(?i)\\b(?:" + String.join("|", PRESENTS, FINISHED, ASKS_IF_RIGHT) + ")\\W*$");

    private static final String PART = "(?:cache|database|store|queue|worker|service|part|component|one)s?";
    private static final String FAILS =
            "(?:die[sd]?|dead|down|fail(?:s|ed)?|hangs?|hung|hit|slow|empt\\w+|affected|mean)";
    private static final Pattern WHICH_PART =
            Pattern.compile("(?i)\\b(?:which|what|both|all)(?: of)?(?: the| my)?(?: two)? " + PART
                    + "(?:(?: \\w+){0,3} " + FAILS + "\\b(?! first)|\\?)");

    DesignMessage(CandidateMessage wording, boolean explains, List<String> facts, String answer) {
        this(wording, explains, facts, answer, Optional.empty());
    }

    /// @param as `ask` or `explain` if the caller knows what the message is; otherwise empty
    static DesignMessage of(QuestionMatcher matcher, DesignSession now, String text, String as, boolean spoken) {
        if (as.equals("explain")) {
            return new DesignMessage(CandidateMessage.of(text).as(DialogueAct.STATEMENT), true, List.of(), "");
        }
        CandidateMessage wording = classify(now, text, as.equals("ask"));
        if (wording.agrees() && now.transcript().all().latest().topic() instanceof Topic.Guess(String meant)) {
            return of(matcher, now, meant, "ask", false);
        }
        boolean isShort = text.split("\\s+", -1).length <= SHORT_WORDS_MAX;
        boolean concludes = wording.act() == DialogueAct.DONE || wording.act() == DialogueAct.CHECK_IN;
        boolean explains = wording.explains() || (!isShort && (concludes || text.contains(". ")));
        boolean asksForTargets = wording.inquiries().stream().anyMatch(WHICH_PART.asPredicate());
        Optional<String> targets = asksForTargets ? now.faultTargets() : Optional.empty();
        if (targets.isPresent()) {
            return new DesignMessage(wording, explains, List.of(), targets.get());
        }
        boolean mayBeKeywords = isShort
                && !spoken
                && as.isEmpty()
                && wording.act() == DialogueAct.STATEMENT
                && !wording.describesPlan();
        if (!MAY_ASK_FACT.contains(wording.act()) || (wording.inquiries().isEmpty() && !mayBeKeywords)) {
            return new DesignMessage(wording, explains, List.of(), "");
        }
        DesignMessageMatcher.Match match = wording.inquiries().isEmpty()
                ? DesignMessageMatcher.match(matcher, text, now)
                : DesignMessageMatcher.question(matcher, String.join(" ", wording.inquiries()), now);
        if (!match.facts().isEmpty()) {
            String rest = wording.act() == DialogueAct.QUESTION
                            && wording.inquiries().size() > match.facts().size()
                            && match.quote().isEmpty()
                    ? " If that leaves part of your question open, ask it again by itself."
                    : "";
            return new DesignMessage(wording, explains, match.facts(), answers(now, match.facts()) + rest);
        }
        if (wording.act() != DialogueAct.QUESTION) {
            return new DesignMessage(wording, explains, List.of(), "");
        }
        // In a deep dive, a question is more often a proposal.
        if (!match.quote().isEmpty()
                || match.maybe().isEmpty()
                || now.discussed().isPresent()) {
            return new DesignMessage(wording, explains, List.of(), match.quote());
        }
        String question = facts(now, List.of(match.maybe().getFirst()))
                .findFirst()
                .orElseThrow()
                .asks()
                .getFirst();
        return new DesignMessage(wording, explains, List.of(), "", Optional.of(question));
    }

    /// Adds the wordings that only occur in a design interview.
    private static CandidateMessage classify(DesignSession now, String text, boolean asks) {
        CandidateMessage message = CandidateMessage.of(text);
        boolean prepared = now.interview().facts(now.level()).stream()
                .flatMap(fact -> fact.asks().stream())
                .anyMatch(text::equalsIgnoreCase);
        // "How long do we have to keep a link?" isn't about the clock.
        boolean aboutSystem = message.act() == DialogueAct.ASK_TIME_LEFT
                && SYSTEM_TIME.matcher(text).find();
        if (prepared || aboutSystem || (asks && message.act() == DialogueAct.STATEMENT)) {
            return message.as(DialogueAct.QUESTION);
        }
        if (READY.matcher(text).find()) {
            return message.as(DialogueAct.READY);
        }
        if (!now.isSimulated() && WANTS_APPROVAL.matcher(text).find()) {
            // No run follows that would answer it, so moving on would sound like a yes.
            return message.as(DialogueAct.CHECK_WORK);
        }
        return DONE.matcher(text).find() ? message.as(DialogueAct.DONE) : message;
    }

    public static String answers(DesignSession now, List<String> ids) {
        return facts(now, ids).map(fact -> now.scale().fill(fact.answer())).collect(Collectors.joining(" "));
    }

    private static Stream<HiddenRequirement> facts(DesignSession now, List<String> ids) {
        return now.interview().facts(now.level()).stream().filter(fact -> ids.contains(fact.id()));
    }

    DialogueAct act() {
        return wording.act();
    }

    /// The reply, after the answer to the message's questions.
    Reply answered(Reply reply) {
        return reply.withFacts(facts).withAnswer(answer);
    }
}
