package onsite.app.platform.submissions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.Draft.Origin;
import onsite.app.platform.store.Draft.Text;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.DraftStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionHistory;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.PageDraft;
import onsite.app.platform.web.RequestBody;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;

/// Handles the HTTP requests that load and save drafts: code, forms, drawings, and the fields of interviews.
public final class DraftRequestHandler {
    private static final int WRITER_CHARACTERS_MAX = 40;

    /// A page can send the longest code together with an earlier version of the same length, and
    /// JSON escapes can double both.
    private static final int BODY_BYTES_MAX = 5 * Submission.SOURCE_BYTES_MAX;

    /// Earlier versions show their verdict if they are among the last submissions of the problem.
    private static final int SUBMISSIONS_MAX = 100;

    private final DraftStore drafts;
    private final SubmissionHistory history;
    private final EarlierWorkLock lock;
    private final Clock clock;

    public DraftRequestHandler(Journal journal, EarlierWorkLock lock, Clock clock) {
        this.drafts = journal.drafts();
        this.history = journal.history();
        this.lock = lock;
        this.clock = clock;
    }

    /// Reads the body that [#put] saves.
    public static ObjectNode body(Context context) {
        return RequestBody.json(context, BODY_BYTES_MAX);
    }

    /// Saves `{"source":…,"complexity":…}`. A page adds `writer`, `edit`, the `base` version that
    /// it started from and a list `before`, as [DraftStore#save] expects them. It gets `{"version":…}`,
    /// with `replaced` if the save replaced a text that the page hadn't seen. Others get 204.
    /// A hidden draft is saved too, so that a tab from before the round loses nothing.
    public void put(Context context, DraftKey.OfCode editor, ExerciseId exercise, ObjectNode body) {
        put(context, editor, body, _ -> lock.shows(editor, exercise));
    }

    /// Saves a text that isn't code in the same way.
    public void put(Context context, DraftKey.OfText key, ObjectNode body) {
        put(context, key, body, replaced -> !replaced.source().isBlank());
    }

    /// @param reports whether the page gets a text that this save replaced
    private void put(Context context, DraftKey editor, ObjectNode body, Predicate<Text> reports) {
        Text text = text(body);
        List<Text> before = new ArrayList<>();
        for (JsonNode each : body.path("before")) {
            if (!(each instanceof ObjectNode object) || before.size() == DraftStore.EARLIER_MAX) {
                throw Refusals.invalid(
                        "Invalid draft", "'before' must be a list of at most " + DraftStore.EARLIER_MAX + " objects.");
            }
            before.add(text(object));
        }
        boolean versioned = body.has("writer");
        if (versioned && !body.path("edit").isIntegralNumber()) {
            throw Refusals.malformed(
                    "Invalid draft",
                    "A draft with a 'writer' also needs 'edit', a whole number that grows with each save.");
        }
        Origin origin = versioned ? new Origin(writer(body), body.path("edit").asLong()) : Origin.UNKNOWN;
        Draft.Saved saved = drafts.save(editor, text, origin, body.path("base").asLong(), before, clock.instant());
        if (!versioned) {
            context.status(204);
            return;
        }
        ObjectNode json = JsonResponses.object().put("version", saved.version());
        saved.unseen()
                .filter(unseen -> reports.test(unseen.text()))
                .ifPresent(unseen -> json.set("replaced", json(unseen.text(), unseen.at())));
        JsonResponses.send(context, json);
    }

    private static String writer(ObjectNode body) {
        String writer = RequestBody.text(body, "writer");
        if (writer.length() > WRITER_CHARACTERS_MAX) {
            throw Refusals.invalid(
                    "Invalid draft", "'writer' can have at most " + WRITER_CHARACTERS_MAX + " characters.");
        }
        return writer;
    }

    private static Text text(ObjectNode body) {
        String source = RequestBody.text(body, "source");
        if (source.getBytes(StandardCharsets.UTF_8).length > Submission.SOURCE_BYTES_MAX) {
            throw new RefusalException(
                    RefusalReason.TOO_LARGE,
                    "Draft too large",
                    "This text is larger than "
                            + Submission.SOURCE_BYTES_MAX / 1024
                            + " KB, the most that Onsite saves or judges.");
        }
        return new Text(source, RequestParameterResolver.stated(body));
    }

    /// Sends the current draft.
    public void get(Context context, DraftKey.OfCode editor, ExerciseId exercise) {
        lock.require(editor, exercise);
        Draft draft = drafts.find(editor)
                .orElseThrow(() -> Refusals.notFound(
                        "No draft",
                        "There is no draft of %s in %s."
                                .formatted(editor.place(), editor.language().id())));
        JsonResponses.send(context, json(draft));
    }

    /// Sends the current draft, or only the version 0 if there is none.
    public void get(Context context, DraftKey.OfText key) {
        JsonResponses.send(
                context,
                drafts.find(key)
                        .map(DraftRequestHandler::json)
                        .orElseGet(() -> JsonResponses.object().put("version", 0)));
    }

    /// Sends the draft's earlier versions, newest first.
    public void earlier(Context context, DraftKey.OfText key) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        drafts.earlier(key).forEach(each -> list.add(json(each.text(), each.at())));
        JsonResponses.send(context, JsonResponses.object().set("earlier", list));
    }

    /// Closes the draft of the form that this request has sent. Call it once the form's values are in the journal.
    public void closeForm(Context context) {
        String name = FormParams.field(context, PageDraft.NAME_FIELD);
        String version = FormParams.field(context, PageDraft.VERSION_FIELD);
        if (DraftKey.OfText.isFormName(name)) {
            drafts.close(
                    DraftKey.OfText.form(name),
                    draft -> String.valueOf(draft.version()).equals(version),
                    clock.instant());
        }
    }

    /// Sends the draft's earlier versions, newest first, each with its verdict if it was submitted.
    public void earlier(Context context, DraftKey.OfCode editor, ExerciseId exercise) {
        lock.require(editor, exercise);
        Map<String, Judgement> verdicts = new HashMap<>();
        for (StoredSubmission stored : history.newest(Optional.of(exercise), Optional.empty(), SUBMISSIONS_MAX)) {
            Submission submission = stored.submission();
            if (submission.language() == editor.language()) {
                stored.judgement().ifPresent(verdict -> {
                    // An editor saves a single file as is, and several joined with their names.
                    verdicts.putIfAbsent(submission.files().firstEntry().getValue(), verdict);
                    verdicts.putIfAbsent(InitialEditorCode.join(submission.files()), verdict);
                });
            }
        }
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (Draft.Earlier each : versions(editor, exercise)) {
            ObjectNode json = json(each.text(), each.at());
            Optional.ofNullable(verdicts.get(each.text().source()))
                    .ifPresent(judged ->
                            json.put("verdict", judged.verdict().code()).put("verdictLabel", label(judged)));
            list.add(json);
        }
        JsonResponses.send(context, JsonResponses.object().set("earlier", list));
    }

    private static String label(Judgement judged) {
        return judged.verdict() == Verdict.ACCEPTED
                ? judged.label()
                : judged.verdict().label();
    }

    /// A practice draft's versions include the code that was written on the same page during mock rounds.
    private List<Draft.Earlier> versions(DraftKey.OfCode editor, ExerciseId exercise) {
        List<Draft.Earlier> own = drafts.earlier(editor);
        if (!editor.place().equals(exercise.shortText())) {
            return own;
        }
        List<Draft.Earlier> all = new ArrayList<>(own);
        for (RoundState round : lock.everyRound(exercise)) {
            DraftKey inRound = EarlierWorkLock.draft(round, exercise, editor.language());
            drafts.find(inRound).ifPresent(last -> all.add(new Draft.Earlier(last.text(), last.at(), false)));
            all.addAll(drafts.earlier(inRound));
        }
        if (all.size() > own.size()) {
            all.sort(Comparator.comparing(Draft.Earlier::at).reversed());
        }
        return all;
    }

    private static ObjectNode json(Draft draft) {
        return json(draft.text(), draft.at())
                .put("version", draft.version())
                .put("writer", draft.origin().writer())
                .put("edit", draft.origin().edit());
    }

    private static ObjectNode json(Text text, Instant at) {
        ObjectNode json = JsonResponses.object().put("source", text.source()).put("at", at.toString());
        text.statedTime().map(ComplexityClass::notation).ifPresent(n -> json.put("complexity", n));
        return json;
    }
}
