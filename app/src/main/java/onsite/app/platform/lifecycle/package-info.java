/// The lifecycle that exercise types share: load, list, start, hints, submit, score, debrief, plan.
///
/// In: an [ExerciseType], which only describes its exercises. Out: a [onsite.app.platform.context.Feature] that loads,
/// lists, checks and serves them ([ExerciseTypeFeature]).
///
/// To add an exercise type:
///
/// - Put its exercises in `content/FOLDER/SLUG/`, each with a teaser question and a picture
///   ([onsite.catalog.TeaserReader]).
/// - Write one package with a class that implements [ExerciseType]. If it's solved in the editor, return a
///   [onsite.app.platform.editor.EditorAdapter] from [ExerciseType#code]. If it's a timed session, return a
///   [onsite.app.platform.session.SessionType] from [ExerciseType#session].
/// - Describe its results as an [onsite.app.platform.report.Report], which both the page and the terminal show.
///   A new record of [onsite.exercise.Evidence] is listed in [onsite.app.platform.text.JudgementJson].
/// - For an interviewer in its mock rounds, return an [InterviewAdapter] from [ExerciseType#interview].
///   [ExerciseScript] combines it with the editor's hints and the exercise's [BriefFile].
/// - Add a line to `FeatureRegistry.java`.
///
/// Lists, search, the plan, mock interviews, readiness, `content check`, export and import then work unchanged.
@NullMarked
package onsite.app.platform.lifecycle;

import org.jspecify.annotations.NullMarked;
