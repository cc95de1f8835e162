package onsite.app;

import java.util.List;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.career.negotiation.NegotiationEntries;
import onsite.app.career.offers.OfferEntries;
import onsite.app.exercises.assisted.AssistedEntries;
import onsite.app.exercises.codereview.ChangeSessionType;
import onsite.app.exercises.incident.ShiftEntries;
import onsite.app.exercises.systemdesign.DesignEntries;
import onsite.app.group.sharing.Comment;
import onsite.app.interview.loops.KeptDecision;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.cards.CardDeckState;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.cards.CardTombstones;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.lifecycle.RetiredPages;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.registry.PastedDesign;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.KeptMeasurement;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.schedule.ApplicationConflicts;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalSchema;
import onsite.app.platform.store.TimeZoneLog;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.erasure.Erasure;
import onsite.app.platform.store.erasure.Tombstones;
import onsite.app.platform.store.export.ImportEntryMerger;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.MergeUndo;
import onsite.app.study.plan.DailyTodoList;

/// Lists every kind of journal entry.
public final class JournalKinds implements JournalSchema {
    @Override
    public List<JournalEntryKind<?>> kinds() {
        return List.of(
                ApplicationEntries.SIGNATURE,
                ApplicationEntries.WIN,
                ApplicationStore.KIND,
                AssistedEntries.KIND,
                CardDeckState.KIND,
                CardPicture.KIND,
                ChangeSessionType.KIND,
                CodeSnapshots.KIND,
                Comment.KIND,
                CustomCard.KIND,
                CustomExercise.KIND,
                DailyTodoList.KIND,
                DesignEntries.KIND,
                Erasure.KIND,
                ExerciseNote.KIND,
                ExerciseNote.STAR,
                HintLog.KIND,
                ImportLog.IMPORTS,
                ImportLog.MERGES,
                ImportLog.RETRACTIONS,
                KeptDecision.KIND,
                KeptMeasurement.KIND,
                DebriefStore.KIND,
                LessonEntries.KIND,
                MergeUndo.MARKS,
                MockEventLog.KIND,
                NegotiationEntries.KIND,
                OfferEntries.DATA_POINT,
                OfferEntries.OFFER,
                OfferEntries.WISHES,
                PastedDesign.KIND,
                PastedProblem.KIND,
                PastedQuestion.KIND,
                PersonalList.KIND,
                PracticeEntry.KIND,
                PracticeEntryLog.CORRECTIONS,
                DebriefStore.COACH,
                RetiredPages.KIND,
                RoundEntries.LINES,
                RoundEntries.SESSION_SCORE,
                ShiftEntries.KIND,
                StoredInterviewTarget.KIND,
                StoryEntries.KIND,
                TimeZoneLog.KIND,
                TranscriptStore.KIND,
                TutorExchange.KIND);
    }

    @Override
    public Tombstones tombstones(Erasable.Type type) {
        return switch (type) {
            case CARD, DECK -> new CardTombstones();
            case APPLICATION -> new ApplicationStore.Undoing();
            default -> new Tombstones() {};
        };
    }

    @Override
    public List<ImportEntryMerger.Conflict> forks(List<EntryRow> journal, List<EntryRow> file) {
        return ApplicationConflicts.between(journal, file);
    }
}
