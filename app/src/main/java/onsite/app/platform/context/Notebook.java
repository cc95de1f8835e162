package onsite.app.platform.context;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.platform.html.NotePanel;
import onsite.app.platform.html.TypedMarkdown;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.TrashLink;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// One person's stars and notes. A note is hidden while a mock round asks for its exercise, or may still follow up.
public record Notebook(UserContext user) {
    public static final String PATH = "/notes";

    /// The name of a note's draft is this, followed by the exercise's id.
    private static final String DRAFT = Erasable.Type.NOTE.draft("");

    public static String address(ExerciseId id) {
        return PATH + "/" + id.kind() + "/" + id.slug();
    }

    /// The [ExerciseId#text] of each starred exercise.
    public Set<String> starred() {
        return user.journal().entries(ExerciseNote.STAR).current().stream()
                .map(JournalEntry::id)
                .collect(Collectors.toSet());
    }

    public void star(ExerciseId id, boolean starred, Instant now) {
        var stars = user.journal().entries(ExerciseNote.STAR);
        if (starred) {
            stars.put(id.text(), new JournalEntryKind.Text(""), now);
        } else {
            stars.remove(id.text(), now);
        }
    }

    /// The Markdown of each note that isn't hidden, in the catalog's order.
    public Map<ExerciseId, String> visibleNotes() {
        Map<String, String> stored = new HashMap<>();
        notes().current().forEach(entry -> stored.put(entry.id(), entry.body().markdown()));
        Map<ExerciseId, String> visible = new LinkedHashMap<>();
        for (ExerciseInfo exercise : user.exercises().inOrder(stored.keySet())) {
            String note = stored.get(exercise.id().text());
            if (note != null && !user.withholdsAnswer(exercise.id())) {
                visible.put(exercise.id(), note);
            }
        }
        return visible;
    }

    /// @param markdown blank to delete the note
    public void write(ExerciseId id, String markdown, Instant now) {
        if (markdown.isBlank()) {
            notes().remove(id.text(), now);
        } else {
            notes().put(id.text(), new ExerciseNote(markdown), now);
        }
    }

    /// Empty while the note is hidden.
    public Optional<NotePanel> panel(ExerciseId id) {
        if (user.withholdsAnswer(id)) {
            return Optional.empty();
        }
        Optional<JournalEntry<ExerciseNote>> note = notes().find(id.text()).filter(entry -> !entry.removed());
        String markdown = note.map(entry -> entry.body().markdown()).orElse("");
        return Optional.of(new NotePanel(
                address(id),
                starred().contains(id.text()),
                markdown,
                TypedMarkdown.render(markdown),
                FormParams.seen(note.map(JournalEntry::at)),
                DRAFT + id.text(),
                note.isPresent() ? TrashLink.delete(Erasable.Type.NOTE, id.text()) : ""));
    }

    /// @throws RefusalException if it's the name of a hidden note's draft
    public void requireVisibleDraft(String name) {
        if (name.startsWith(DRAFT)) {
            user.exercises().inOrder(Set.of(name.substring(DRAFT.length()))).forEach(each -> require(each.id()));
        }
    }

    /// @throws RefusalException while the note is hidden
    public NotePanel require(ExerciseId id) {
        return panel(id)
                .orElseThrow(() -> Refusals.conflict(
                        "Hidden during your mock round",
                        "Your note is hidden until your mock round on this exercise is over."));
    }

    private JournalEntries<ExerciseNote> notes() {
        return user.journal().entries(ExerciseNote.KIND);
    }
}
