package onsite.app;

import java.util.List;
import onsite.app.career.stories.StoriesFeature;
import onsite.app.exercises.assisted.AssistedType;
import onsite.app.exercises.codereview.CodeReviewFeature;
import onsite.app.exercises.coding.CodingProblemsFeature;
import onsite.app.exercises.concurrency.KataType;
import onsite.app.exercises.incident.CapacityFeature;
import onsite.app.exercises.incident.DrillType;
import onsite.app.exercises.integration.IntegrationType;
import onsite.app.exercises.labs.LabType;
import onsite.app.exercises.levels.LevelsType;
import onsite.app.exercises.objectdesign.ObjectDesignType;
import onsite.app.exercises.questions.ExternalExercisesFeature;
import onsite.app.exercises.questions.InterviewQuestionsFeature;
import onsite.app.exercises.sql.SqlType;
import onsite.app.exercises.squash.SquashType;
import onsite.app.exercises.systemdesign.SystemDesignType;
import onsite.app.platform.context.Feature;
import onsite.app.platform.lifecycle.ExerciseTypeFeature;
import onsite.app.study.cards.CardsFeature;

/// The registry of everything that users can practice. A new exercise type adds one line.
public final class FeatureRegistry {
    public static final List<Feature> ALL = List.of(
            new CodingProblemsFeature(),
            new ExerciseTypeFeature<>(new LevelsType()),
            new ExerciseTypeFeature<>(new IntegrationType()),
            new ExerciseTypeFeature<>(new SqlType()),
            new CodeReviewFeature(),
            new InterviewQuestionsFeature(),
            new CardsFeature(),
            new ExerciseTypeFeature<>(new ObjectDesignType()),
            new ExerciseTypeFeature<>(new KataType()),
            new ExerciseTypeFeature<>(new LabType()),
            new ExerciseTypeFeature<>(new SystemDesignType()),
            new ExerciseTypeFeature<>(new DrillType()),
            new ExerciseTypeFeature<>(new SquashType()),
            new ExerciseTypeFeature<>(new AssistedType()),
            new CapacityFeature(),
            new ExternalExercisesFeature(),
            new StoriesFeature());

    private FeatureRegistry() {}
}
