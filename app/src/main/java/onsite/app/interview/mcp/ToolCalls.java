package onsite.app.interview.mcp;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.text.HumanFormat;

/// Runs tool calls, and keeps their results for `get_result`, because apps limit how long a call may take and how much
/// it may return. A result is a list of text blocks. Thread-safe.
final class ToolCalls {
    /// Claude Desktop gives up after a minute.
    static final Duration PATIENCE = Duration.ofSeconds(50);

    /// VS Code moves more than 8 KB into a file, and Codex may cut the middle out of more than 10 KB.
    private static final int PAGE_BYTES_MAX = 7_000;

    private static final int CALLS_KEPT = 100;

    private final Duration patience;
    private final AtomicInteger latest = new AtomicInteger();
    private final Map<Integer, Future<String>> calls = new ConcurrentHashMap<>();

    ToolCalls(Duration patience) {
        this.patience = patience;
    }

    /// Returns the whole result, however long it is. Work that takes too long goes on in the background.
    List<String> run(Callable<String> work) {
        var task = new FutureTask<>(work);
        int call = latest.incrementAndGet();
        calls.put(call, task);
        calls.keySet().removeIf(old -> old <= call - CALLS_KEPT);
        Thread.startVirtualThread(task);
        try {
            String text = await(task);
            int pages = pages(text).size();
            if (pages == 1) {
                return List.of(text);
            }
            return List.of(
                    text,
                    "If you can't see all of this, get_result with call = " + call + " has it in " + pages + " pages.");
        } catch (TimeoutException e) {
            return stillWorking(call);
        }
    }

    int latest() {
        return latest.get();
    }

    /// @param page counted from 1
    List<String> page(int call, int page) {
        Future<String> task = calls.get(call);
        if (task == null) {
            throw new BadInputException(
                    "Onsite has no result for call " + call + ". The action look shows where the round stands.");
        }
        try {
            List<String> pages = pages(await(task));
            if (page < 1 || page > pages.size()) {
                throw new BadInputException(
                        "This result has " + HumanFormat.count(pages.size(), "page") + ", and no page " + page + ".");
            }
            String next = page == pages.size()
                    ? "That's the end of this result."
                    : "Before you go on, call get_result with call = " + call + " and page = " + (page + 1) + ".";
            return List.of(pages.get(page - 1), next);
        } catch (TimeoutException e) {
            return stillWorking(call);
        }
    }

    private static List<String> stillWorking(int call) {
        return List.of(
                "Onsite is still working on this. Don't send it again. Call get_result with call = " + call + ".");
    }

    private String await(Future<String> task) throws TimeoutException {
        try {
            return task.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BadInputException("The call was canceled.", e);
        }
    }

    private static List<String> pages(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        List<String> pages = new ArrayList<>();
        int start = 0;
        do {
            int end = pageEnd(bytes, start);
            pages.add(new String(bytes, start, end - start, StandardCharsets.UTF_8));
            start = end;
        } while (start < bytes.length);
        return pages;
    }

    /// After a line if possible, and never inside a character.
    private static int pageEnd(byte[] bytes, int start) {
        int limit = start + PAGE_BYTES_MAX;
        if (limit >= bytes.length) {
            return bytes.length;
        }
        for (int end = limit; end > start; end--) {
            if (bytes[end - 1] == '\n') {
                return end;
            }
        }
        while ((bytes[limit] & 0xC0) == 0x80) { // a continuation byte
            limit--;
        }
        return limit;
    }
}
