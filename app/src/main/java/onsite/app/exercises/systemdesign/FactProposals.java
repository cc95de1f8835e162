package onsite.app.exercises.systemdesign;

import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.modelclient.ReplyFormat;
import onsite.app.platform.registry.PastedDesign;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.exercise.ExerciseInfo;
import onsite.systemdesign.DesignBrief;
import onsite.systemdesign.FactsProposal;

/// Has the model in Setup propose the facts of one person's pasted question, in the background.
record FactProposals(AppContext app, BackgroundRequests requests, UserContext user) {
    /// Does nothing without a model, or if the question has facts.
    void start(JournalEntry<PastedDesign> entry) {
        if (!entry.removed() && !entry.body().brief().hasFacts()) {
            app.model(user)
                    .client(PastedDesigns.exercise(entry.id()).text())
                    .ifPresent(model -> requests.start(key(entry.id()), version(entry), () -> propose(model, entry)));
        }
    }

    /// Only for a few seconds.
    void await(JournalEntry<PastedDesign> entry) {
        requests.await(key(entry.id()));
    }

    /// @param exercise a pasted one
    PastedDesignView view(ExerciseInfo exercise) {
        String id = exercise.id().slug().text();
        // Checked first, so that a proposal that ends in between shows its facts.
        boolean running = requests.isRunning(key(id));
        JournalEntry<PastedDesign> entry =
                new PastedDesigns(user.journal()).find(id).orElseThrow();
        return new PastedDesignView(
                PastedDesignPages.PATH + "/" + id,
                entry.body(),
                app.model(user).server().map(LlmEndpoint::model),
                running && !entry.body().brief().hasFacts(),
                requests.error(key(id), version(entry)),
                PastedDesignPages.rating(user, exercise));
    }

    private String propose(LanguageModelClient model, JournalEntry<PastedDesign> asked) {
        String name = model.server().model();
        try {
            Optional<DesignBrief> brief =
                    new FactsProposal(asked.body().brief().question()).from(model.inBackground(ReplyFormat.JSON));
            brief.ifPresent(it -> keep(asked, new PastedDesign(it, name)));
            return brief.isPresent() ? "" : name + " didn't send facts that Onsite can use.";
        } catch (LanguageModelClient.Unavailable e) {
            return e.sentence();
        }
    }

    /// Drops the proposal if the candidate has edited, deleted or erased the question in the meantime.
    private void keep(JournalEntry<PastedDesign> asked, PastedDesign proposed) {
        JournalEntries<PastedDesign> entries = new PastedDesigns(user.journal()).entries();
        user.journal().inTransaction(() -> {
            if (entries.find(asked.id()).equals(Optional.of(asked))) {
                entries.put(asked.id(), proposed, app.now());
            }
        });
    }

    private BackgroundRequests.Key key(String id) {
        return new BackgroundRequests.Key(user.person(), id);
    }

    private static String version(JournalEntry<PastedDesign> entry) {
        return entry.at().toString();
    }
}
