package onsite.app.models;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import onsite.app.store.Journal;
import onsite.app.store.JournalEntries;
import onsite.app.store.JournalEntryKind;

/// Requests and stores the LLM interviewer's remarks for one conversation.
public final class LlmInterviewerRemarks {
    /// Limit per conversation, so that the candidate has time to work.
    private static final int REMARKS_MAX = 20;

    private final LanguageModelSettings settings;
    private final JournalEntries<JournalEntryKind.Fields> entries;
    private final String conversation;
    private final Clock clock;

    /// @param turn the turn that it responds to
    /// @param text empty if [LlmReplyFilter] dropped every sentence
    public record Remark(int turn, String model, String text) {
        /// Labels the remark as AI-generated, unlike scripted lines.
        public String speaker() {
            return "Interviewer (AI: " + model + ")";
        }
    }

    /// A turn that has no remark yet, for `remark.jte`.
    ///
    /// @param action the URL to post to for one
    /// @param button its label; empty if the page requests the remark automatically
    /// @param failure why the model didn't reply; empty if it hasn't failed
    public record PendingRemark(String action, String model, String button, String failure) {}

    /// @param conversation its id, unique among all features
    public LlmInterviewerRemarks(LanguageModelSettings settings, Journal journal, String conversation, Clock clock) {
        this.settings = settings;
        this.entries = journal.entries(JournalEntryKind.REMARK);
        this.conversation = conversation;
        this.clock = clock;
    }

    /// Oldest first. They stay when the model is turned off.
    public List<Remark> said() {
        return all().stream().filter(remark -> !remark.text().isEmpty()).toList();
    }

    private List<Remark> all() {
        return entries.all(conversation).stream()
                .map(entry -> entry.body().fields())
                .filter(fields -> fields.getOrDefault("turn", "").matches("\\d{1,9}"))
                .map(fields -> new Remark(
                        Integer.parseInt(fields.getOrDefault("turn", "")),
                        fields.getOrDefault("model", ""),
                        fields.getOrDefault("text", "")))
                .toList();
    }

    /// Empty while the model is off, or once it has replied to this turn.
    public Optional<PendingRemark> awaited(int turn, String action, String button) {
        CompletableFuture<String> asked = settings.asked.get(key(turn));
        String failure = asked == null ? "" : asked.getNow("");
        return settings.name()
                .filter(_ -> isOpen(turn))
                .map(model -> new PendingRemark(action, model, button, failure));
    }

    private boolean isOpen(int turn) {
        List<Remark> all = all();
        return all.size() < REMARKS_MAX && all.stream().noneMatch(each -> each.turn() == turn);
    }

    /// Requests a remark for a turn, and blocks until the model replies or fails. Concurrent callers for the same
    /// turn share one request.
    @SuppressWarnings("UndefinedEquals") // a future only equals itself
    public void make(int turn, InterviewerPrompt prompt) {
        Optional<LanguageModelClient> model = settings.get();
        if (model.isEmpty()) {
            return;
        }
        var mine = new CompletableFuture<String>();
        CompletableFuture<String> asked = settings.asked.merge(key(turn), mine, (old, _) -> old.isDone() ? mine : old);
        if (!asked.equals(mine)) {
            asked.join();
            return;
        }
        String failure = "Onsite couldn't store the reply.";
        try {
            if (isOpen(turn)) {
                store(turn, model.get(), prompt);
            }
            failure = "";
            settings.asked.remove(key(turn));
        } catch (LanguageModelClient.Unavailable e) {
            failure = e.sentence();
        } finally {
            mine.complete(failure);
        }
    }

    private void store(int turn, LanguageModelClient model, InterviewerPrompt prompt)
            throws LanguageModelClient.Unavailable {
        String text = LlmReplyFilter.filter(model.reply(prompt.messages()), prompt);
        Map<String, String> fields =
                Map.of("turn", String.valueOf(turn), "model", model.server().model(), "text", text);
        entries.append(conversation, new JournalEntryKind.Fields(fields), clock.instant());
    }

    private String key(int turn) {
        return conversation + "#" + turn;
    }
}
