import java.time.LocalDate;

interface Library {
    /// Lends a copy to the member. Returns false if no copy is available to this member, or if the
    /// member already has the most items of this kind that we allow.
    boolean borrow(String member, Item item, LocalDate today);

    /// Takes the copy back and returns the late fee in cents, or 0 if it's on time.
    long giveBack(String member, Item item, LocalDate today);

    /// Puts the member at the end of the line for this title. Returns false, and changes nothing,
    /// if there's a copy that isn't kept for anyone.
    boolean hold(String member, Item item);
}
