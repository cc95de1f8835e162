import java.time.LocalDate;

interface Library {
    /// Lends a copy to the member. Returns false if every copy is out, or if the member already has
    /// the most items of this kind that we allow.
    boolean borrow(String member, Item item, LocalDate today);

    /// Takes the copy back and returns the late fee in cents, or 0 if it's on time.
    long giveBack(String member, Item item, LocalDate today);
}
