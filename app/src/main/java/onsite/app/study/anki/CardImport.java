package onsite.app.study.anki;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.study.importpreview.ImportPreview;
import onsite.app.study.importpreview.PendingImport;
import onsite.exercise.text.HumanFormat;

/// The cards of an Anki file that a journal doesn't have yet.
public record CardImport(AnkiImport cards, String source, Journal journal) implements PendingImport {
    @Override
    public ImportPreview preview() {
        AnkiImport.Preview found = cards.preview(journal);
        List<String> summary = new ArrayList<>();
        summary.add("Found " + HumanFormat.count(found.added(), "new card") + ".");
        if (found.known() > 0) {
            summary.add("Onsite already knows " + HumanFormat.count(found.known(), "card") + ".");
        }
        if (found.added() > 0) {
            summary.add("Onsite drops colors and fonts, and shows cards in its own style.");
        }
        if (found.added() > found.questions().size()) {
            summary.add("The list below has the first " + found.questions().size() + " questions.");
        }
        Optional<String> amount =
                found.added() == 0 ? Optional.empty() : Optional.of(HumanFormat.count(found.added(), "card"));
        List<ImportPreview.Item> items = found.questions().stream()
                .map(question -> new ImportPreview.Item("", question, "", false))
                .toList();
        return new ImportPreview(amount, summary, items, found.losses(), cards.original());
    }

    @Override
    public List<String> add(Instant now) {
        return journal.imports().from(source, () -> addCards(now));
    }

    private List<String> addCards(Instant now) {
        Optional<String> amount = preview().amount();
        Instant at =
                amount.isPresent() ? journal.imports().begin(amount.get(), now).at() : now;
        return cards.addTo(journal, at);
    }
}
