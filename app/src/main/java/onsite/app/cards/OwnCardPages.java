package onsite.app.cards;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.OwnDeck;
import onsite.app.store.Entries;
import onsite.app.store.Entry;
import onsite.app.store.Kind;
import onsite.app.store.OwnCard;
import onsite.app.store.SubmissionId;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;

/// Routes for editing the candidate's own cards, and for exporting all cards to Anki.
public final class OwnCardPages implements Routes {
    static final String PATH = "/cards";
    private static final List<String> SIDES = List.of("question", "answer");

    private final House house;

    OwnCardPages(House house) {
        this.house = house;
    }

    /// @param id of the card in the form. A new card already has one, so that saving twice is idempotent
    /// @param seen the version that the form was opened with; empty for a new card
    /// @param cards newest first
    /// @param removed a deleted card that can be restored
    public record View(
            String id, Form form, String seen, List<Entry<OwnCard>> cards, Optional<Entry<OwnCard>> removed) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(
                PATH,
                context -> show(
                        context, SubmissionId.next(house.now(), house.random()).text(), new Form(Map.of())));
        routes.get(PATH + ".apkg", this::export);
        routes.get(PATH + "/{id}", this::edit);
        routes.post(PATH + "/{id}", this::save);
        routes.post(PATH + "/{id}/remove", context -> {
            String id = saved(context).id();
            cards(context).remove(id, house.now());
            context.redirect(PATH + "?removed=" + id, HttpStatus.SEE_OTHER);
        });
        routes.post(PATH + "/{id}/restore", context -> {
            cards(context).restore(saved(context).id(), house.now());
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        });
    }

    private Entries<OwnCard> cards(Context context) {
        return house.visit(context).journal().entries(Kind.OWN_CARD);
    }

    private Entry<OwnCard> saved(Context context) {
        return cards(context).find(context.pathParam("id")).orElseThrow(OwnCardPages::missing);
    }

    private static Refusal missing() {
        return new Refusal(404, "No such card", "You haven't written a card with this address.");
    }

    private void show(Context context, String id, Form form) {
        Entries<OwnCard> cards = cards(context);
        var view = new View(
                id,
                form,
                Forms.seen(cards.find(id).map(Entry::at)),
                cards.current().reversed(),
                Optional.ofNullable(context.queryParam("removed"))
                        .flatMap(cards::find)
                        .filter(Entry::removed));
        house.show(context, "cards/own", "Your cards", Chrome.Section.PRACTICE, view);
    }

    private void edit(Context context) {
        Entry<OwnCard> saved = saved(context);
        show(
                context,
                saved.id(),
                new Form(Map.of(
                        "question",
                        saved.body().question(),
                        "answer",
                        saved.body().answer())));
    }

    private void save(Context context) {
        String id = SubmissionId.of(context.pathParam("id"))
                .orElseThrow(OwnCardPages::missing)
                .text();
        var form = new Form(Forms.typed(context, SIDES, Integer.MAX_VALUE));
        for (String side : SIDES) {
            form.require(side, "Write the " + side + ".");
            if (form.value(side).length() > OwnCard.CHARACTERS_MAX) {
                form.complain(side, "This is too long for one card. Split it into several.");
            }
        }
        if (!form.hasComplaints()) {
            var card = new OwnCard(
                    form.value("question").replace("\r\n", "\n"),
                    form.value("answer").replace("\r\n", "\n"));
            if (cards(context)
                    .find(id)
                    .filter(old -> !old.body().equals(card) && Forms.isOutdated(context, old.at()))
                    .isEmpty()) {
                cards(context).put(id, card, house.now());
                context.redirect(PATH, HttpStatus.SEE_OTHER);
                return;
            }
            form.complain("seen", "outdated");
        }
        context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        show(context, id, form);
    }

    private void export(Context context) throws IOException {
        Visit visit = house.visit(context);
        context.contentType("application/octet-stream")
                .header("Content-Disposition", "attachment; filename=onsite.apkg");
        AnkiPackage.write(
                context.outputStream(),
                AnkiNotes.of(
                        OwnDeck.with(house.decks(), visit.journal()).decks().values()),
                AnkiHistory.of(visit.journal().done(), visit.practice().scheduler(), house.zone()),
                house.now());
    }
}
