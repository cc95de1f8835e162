/// Teaching: a teacher assigns a list, a plan or a mock loop to a class or the group, and sees who is stuck on what.
///
/// In: assignments, and the work of members who agreed to share it. Out: an overview for teachers ([TeacherPages]),
/// a page for each assignment, which groups the stuck members by mistake ([StuckPages], [MistakeGroup]), and
/// the list of who has finished, which needs a consent of its own ([CompletionPages]); for members, a section of Today
/// and a page that shows what teachers see of them ([AssignmentPages]). [Enrollment] decides who gets an assignment.
///
/// [AssignmentStatus] defines "done" and "stuck", and [AssignmentProgress] computes them for everybody. Members' and
/// teachers' pages use the same two classes. They read only through
/// [onsite.app.group.teaching.AssignmentProgressQueries], whose queries exclude members who haven't consented.
/// Code and comments belong to `onsite.app.group.sharing`.
///
/// Rejects members who open a teacher's page, and never replaces a member's own plan without confirmation. Only a
/// group's server has these pages.
@NullMarked
package onsite.app.group.teaching;

import org.jspecify.annotations.NullMarked;
