package onsite.app.group.teaching;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.group.people.Classroom;
import onsite.app.group.sharing.Inbox;
import onsite.app.group.teaching.AssignmentProgressQueries.FailedTest;
import onsite.exercise.text.HumanFormat;

/// The view model of the teacher's page. Every number but `members` and `assigned` counts only members who
/// consented.
///
/// @param group its name, or the chosen class's
/// @param chosen the class that the page is about; empty for the whole group
/// @param topic empty if nobody is stuck
/// @param groupAssignments how many assignments for the whole group the chosen class has, too
/// @param withdrawn the number of an assignment that was just withdrawn
/// @param unread what members have shared or written, and no teacher has opened
public record TeacherView(
        String group,
        Optional<Classroom> chosen,
        List<Classroom> classrooms,
        Optional<Topic> topic,
        List<Block> assignments,
        long groupAssignments,
        int sharing,
        int members,
        Optional<Long> withdrawn,
        List<Inbox.Item> unread) {
    public TeacherView {
        classrooms = List.copyOf(classrooms);
        assignments = List.copyOf(assignments);
        unread = List.copyOf(unread);
    }

    /// Carries the chosen class to the form for a new assignment.
    public String query() {
        return chosen.map(classroom -> "?class=" + classroom.n()).orElse("");
    }

    /// The suggested topic for class: the exercise that most members are stuck on.
    ///
    /// @param address of its assignment's page
    /// @param test that most of them fail in the same way
    public record Topic(String title, String text, String address, Optional<FailedTest> test) {}

    /// @param summary for a plan or a loop; may be empty
    /// @param folded in a long list, the collapsed exercises that nobody is stuck on
    public record Block(
            long n, String title, String about, String due, String summary, List<Row> rows, List<Row> folded) {
        public Block {
            rows = List.copyOf(rows);
            folded = List.copyOf(folded);
        }
    }

    /// @param hasCode whether members submit code for it
    /// @param assigned how many people have the assignment, including those whom `counts` leaves out
    public record Row(String name, String address, boolean hasCode, Counts counts, int assigned, List<Stuck> stuck) {
        public Row {
            stuck = List.copyOf(stuck);
        }
    }

    /// The members who are stuck with the same verdict.
    public record Stuck(String verdict, List<String> members) {
        private static final int NAMES_MAX = 8;

        public Stuck {
            members = List.copyOf(members);
        }

        /// Only their number if there are many; the assignment's page names them.
        public String names() {
            return members.size() > NAMES_MAX ? members.size() + " people" : CourseAssignmentLoader.names(members);
        }
    }

    public record Counts(int done, int working, int stuck, int nothing) {
        /// Such as `9 done, 5 stuck`.
        public String words() {
            List<String> words = new ArrayList<>();
            add(words, done, "done");
            add(words, working, "working on it");
            add(words, stuck, "stuck");
            if (nothing > 0) {
                words.add("nothing yet from " + HumanFormat.count(nothing, "person", "people"));
            }
            return words.isEmpty() ? "" : HumanFormat.capitalize(String.join(", ", words));
        }

        private static void add(List<String> words, int count, String state) {
            if (count > 0) {
                words.add(count + " " + state);
            }
        }

        public int all() {
            return done + working + stuck + nothing;
        }
    }
}
