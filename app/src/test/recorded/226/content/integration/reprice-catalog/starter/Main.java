import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

public class Main {
    static final String API_URL = System.getenv("API_URL");
    static final HttpClient CLIENT = HttpClient.newHttpClient();

    public static void main(String[] args) throws Exception {
        if (args[0].equals("preview")) {
            preview(args[1], Integer.parseInt(args[2]));
        }
    }

    static void preview(String category, int percent) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(API_URL + "/v1/products")).build();
        HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());
        int count = Json.parse(response.body()).get("data").list().size();
        System.out.println("The first page has " + count + " products.");
    }
}
