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
///   [SessionType] from [ExerciseType#session].
/// - Describe its results as an [onsite.app.platform.report.Report], which both the page and the terminal show. A new
///   record of [onsite.exercise.Evidence] is listed in [onsite.app.platform.text.JudgementJson].
/// - For an interviewer in its mock rounds, return an [InterviewAdapter] from [ExerciseType#interview].
///   [ExerciseScript] combines it with the editor's hints and the exercise's [BriefFile].
/// - Add a line to `FeatureRegistry.java`.
///
/// Lists, search, the plan, mock interviews, readiness, `content check`, export and import then work unchanged.
///
/// Design interviews, code reviews and assisted rounds are sessions: work on a page of its own, whose steps are events.
///
/// - [SessionRunner] serves the start page, the room and the debrief of a [SessionType], and links the session to a
///   mock round. Slow work, such as a simulation, happens in a form's handler, and its result becomes an event.
/// - [SessionStore] appends events to the [SessionEventLog], and ignores double clicks. When a session ends, it stores
///   the last event, the mock round's result and the rating in one transaction. Commands use it without a server.
/// - [RetiredPages] shows the sessions of exercises that no longer exist, as a migration stored them.
@NullMarked
package onsite.app.platform.lifecycle;

import org.jspecify.annotations.NullMarked;
