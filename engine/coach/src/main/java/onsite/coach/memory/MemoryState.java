package onsite.coach.memory;

/// The FSRS memory state of one item.
///
/// @param stability days until the recall probability falls to 90%; at least 0.001
/// @param difficulty 1 (easy) to 10
public record MemoryState(double stability, double difficulty) {
    public MemoryState {
        if (!(stability >= FsrsModel.STABILITY_MIN && stability < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("a stability of " + stability + " days");
        }
        if (!(difficulty >= FsrsModel.DIFFICULTY_MIN && difficulty <= FsrsModel.DIFFICULTY_MAX)) {
            throw new IllegalArgumentException("a difficulty of " + difficulty + ": it lies between 1 and 10");
        }
    }
}
