package onsite.exercise.interview;

import java.util.List;

/// Checklists and calming exercises for before, during and after the interview day.
///
/// @param lists in chronological order
/// @param wins prompts for the candidate's notebook of wins
public record InterviewDayGuide(List<DayList> lists, Breathing breathing, List<Reframe> reframes, List<String> wins) {

    /// @param id a slug
    /// @param dos items to check off
    /// @param donts things to avoid
    public record DayList(String id, String name, List<String> dos, List<String> donts) {
        public DayList {
            dos = List.copyOf(dos);
            donts = List.copyOf(donts);
        }
    }

    /// Box breathing; all lengths in seconds.
    public record Breathing(int in, int hold, int out, int holdEmpty, int rounds) {
        public Breathing {
            if (in < 1 || hold < 0 || out < 1 || holdEmpty < 0 || rounds < 1) {
                throw new IllegalArgumentException("breathing takes at least a second in, a second out and one round");
            }
        }
    }

    /// A negative thought, and a kinder and more accurate one to replace it.
    public record Reframe(String thought, String kinder) {}

    public InterviewDayGuide {
        lists = List.copyOf(lists);
        reframes = List.copyOf(reframes);
        wins = List.copyOf(wins);
    }
}
