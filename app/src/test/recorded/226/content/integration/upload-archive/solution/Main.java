import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

public class Main {
    private static final Api API = new Api();

    public static void main(String[] args) throws Exception {
        List<String> names = List.of(args).subList(1, args.length);
        for (String name : names) {
            if (API.status(name).isEmpty()) {
                new Backup(API, name).upload();
            }
        }
        waitFor(names);
    }

    private static void waitFor(List<String> names) throws IOException, InterruptedException {
        var pending = new ArrayList<>(names);
        while (!pending.isEmpty()) {
            long pause = 0;
            for (String name : List.copyOf(pending)) {
                Json file = API.status(name).orElseThrow();
                String status = file.get("status").text();
                switch (status) {
                    case "processing" -> pause = Math.max(pause, file.get("check_after").asLong());
                    case "failed" -> new Backup(API, name).uploadAgain();
                    default -> {
                        System.out.println(name + " " + status);
                        pending.remove(name);
                    }
                }
            }
            Thread.sleep(Duration.ofSeconds(pause));
        }
    }
}
