package onsite.systems.videostreaming;

import java.util.Arrays;
import java.util.List;
import onsite.systems.blocks.queue.JobQueue;

/// One encoding of a video, at a given resolution and bit rate. The player switches between renditions as the network
/// gets better or worse.
enum Rendition {
    LOW(240, 400),
    MEDIUM(480, 1_200),
    HIGH(720, 3_000);

    static final List<String> NAMES =
            Arrays.stream(values()).map(Rendition::title).toList();

    final int height;
    final int kilobitsPerSecond;

    Rendition(int height, int kilobitsPerSecond) {
        this.height = height;
        this.kilobitsPerSecond = kilobitsPerSecond;
    }

    /// What people call it, such as `240p`.
    String title() {
        return height + "p";
    }

    /// The names of those that can be played.
    static List<String> ready(List<JobQueue.Job> jobs) {
        return jobs.stream()
                .filter(job -> job.state() == JobQueue.State.DONE)
                .map(JobQueue.Job::name)
                .toList();
    }

    static Rendition of(String title) {
        return values()[NAMES.indexOf(title)];
    }
}
