package onsite.labs;

/// A group of labs on one subject. Chapters are in learning order.
public enum LabChapter {
    DISTRIBUTED_SYSTEMS("Distributed systems", "distributed-systems"),
    STORAGE("Storage", "storage"),
    MESSAGING("Messaging", "queues"),
    CACHING("Caching", "caching");

    private final String title;
    private final String theme;

    LabChapter(String title, String theme) {
        this.title = title;
        this.theme = theme;
    }

    public String title() {
        return title;
    }

    /// The theme of the related interview questions, used by plans and readiness.
    public String theme() {
        return theme;
    }
}
