import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;

public class Main {
    static final String API_URL = System.getenv("API_URL");
    static final HttpClient CLIENT = HttpClient.newHttpClient();

    public static void main(String[] args) throws Exception {
        if (args[0].equals("upload")) {
            upload(List.of(args).subList(1, args.length));
        }
    }

    static void upload(List<String> names) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(API_URL + "/v1/files/" + names.get(0)))
                        .PUT(BodyPublishers.ofString("Hello"))
                        .build();
        System.out.println(CLIENT.send(request, BodyHandlers.ofString()).body());
    }
}
