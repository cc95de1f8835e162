package onsite.app.cards;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.practice.CustomCardDeck;
import onsite.app.store.CustomCard;
import onsite.app.store.JournalEntries;
import onsite.app.store.JournalEntry;
import onsite.app.store.JournalEntryKind;
import onsite.app.store.SubmissionId;
import onsite.app.web.Form;
import onsite.app.web.FormParams;
import onsite.app.web.HttpErrorException;
import onsite.app.web.HttpErrors;
import onsite.app.web.PageLayout.Section;
import onsite.app.web.Routes;

/// Routes for editing the candidate's own cards, and for exporting all cards to Anki.
public record CustomCardPages(AppContext app) implements Routes {
    static final String PATH = "/cards";
    private static final List<String> SIDES = List.of("question", "answer");

    /// @param id of the card in the form. A new card already has one, so that saving twice is idempotent
    /// @param seen the version that the form was opened with; empty for a new card
    /// @param cards newest first
    /// @param removed a deleted card that can be restored
    public record View(
            String id,
            Form form,
            String seen,
            List<JournalEntry<CustomCard>> cards,
            Optional<JournalEntry<CustomCard>> removed) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(context, app.newId().text(), new Form(Map.of())));
        routes.get(PATH + ".apkg", app.withUser(this::export));
        routes.get(PATH + "/{id}", this::edit);
        routes.post(PATH + "/{id}", this::save);
        routes.post(PATH + "/{id}/remove", context -> {
            String id = saved(context).id();
            cards(context).remove(id, app.now());
            context.redirect(PATH + "?removed=" + id, HttpStatus.SEE_OTHER);
        });
        routes.post(PATH + "/{id}/restore", context -> {
            cards(context).restore(saved(context).id(), app.now());
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        });
    }

    private JournalEntries<CustomCard> cards(Context context) {
        return app.user(context).journal().entries(JournalEntryKind.OWN_CARD);
    }

    private JournalEntry<CustomCard> saved(Context context) {
        return cards(context).find(context.pathParam("id")).orElseThrow(CustomCardPages::missing);
    }

    private static HttpErrorException missing() {
        return HttpErrors.notFound("No such card", "None of your cards is at this address.");
    }

    private void show(Context context, String id, Form form) {
        JournalEntries<CustomCard> cards = cards(context);
        var view = new View(
                id,
                form,
                FormParams.seen(cards.find(id).map(JournalEntry::at)),
                cards.current().reversed(),
                FormParams.query(context, "removed").flatMap(cards::find).filter(JournalEntry::removed));
        app.show(context, "cards/own", "Your cards", Section.PRACTICE, view);
    }

    private void edit(Context context) {
        JournalEntry<CustomCard> saved = saved(context);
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
                .orElseThrow(CustomCardPages::missing)
                .text();
        var form = new Form(FormParams.typed(context, SIDES, Integer.MAX_VALUE));
        for (String side : SIDES) {
            form.require(side, "Write the " + side + ".");
            if (form.value(side).length() > CustomCard.CHARACTERS_MAX) {
                form.complain(side, "This is too long for one card. Split it into several.");
            }
        }
        if (!form.hasComplaints()) {
            var card = new CustomCard(
                    form.value("question").replace("\r\n", "\n"),
                    form.value("answer").replace("\r\n", "\n"));
            if (cards(context)
                    .find(id)
                    .filter(old -> !old.body().equals(card) && FormParams.isOutdated(context, old.at()))
                    .isEmpty()) {
                cards(context).put(id, card, app.now());
                context.redirect(PATH, HttpStatus.SEE_OTHER);
                return;
            }
            form.complain("seen", "outdated");
        }
        context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        show(context, id, form);
    }

    private void export(UserContext user, Context context) throws IOException {
        context.contentType("application/octet-stream")
                .header("Content-Disposition", "attachment; filename=onsite.apkg");
        AnkiPackageWriter.write(
                context.outputStream(),
                AnkiNoteConverter.of(
                        CustomCardDeck.with(app.decks(), user.journal()).decks().values()),
                AnkiHistoryExport.of(user.journal().done(), user.practice().scheduler(), app.zone()),
                app.now());
    }
}
