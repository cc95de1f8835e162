/// Judges SQL on a real PostgreSQL.
///
/// In: an [SqlExercise] from [SqlCatalog], and a submission. Out: a judgement from [SqlGrader], whose evidence is a
/// list of [Exhibit]s.
///
/// Each kind of exercise has a [Trial]. [QueryTrial] compares answers on small databases from [DatabaseGenerator], and
/// [SpeedTrial] adds counted work on a large one. [SchemaTrial] plays stories of statements, and [RaceTrial] runs two
/// transactions in every order. The reference runs in another process, and the submission's gets no more of its
/// answers than a digest. [SqlCheck] proves an exercise.
@NullMarked
package onsite.sql;

import org.jspecify.annotations.NullMarked;
