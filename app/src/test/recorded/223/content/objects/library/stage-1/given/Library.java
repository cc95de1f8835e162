interface Library {
    /// Lends a copy to the member. Returns false if every copy is out, or if the member already has
    /// the most items of this kind that we allow.
    boolean borrow(String member, Item item);

    void giveBack(String member, Item item);
}
