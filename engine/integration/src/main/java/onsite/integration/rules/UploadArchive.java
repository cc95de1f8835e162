package onsite.integration.rules;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import onsite.catalog.file.Sha256Builder;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.ScenarioFault;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Upload the archive: the Tamarack API. An item is a backup, and its data is its size in bytes.
final class UploadArchive implements Rules {
    private static final String PREFIX = "backup_";
    private static final int BODY_BYTES_MAX = 4_096;

    private final ScenarioLog<Integer> log;
    private final Map<String, Upload> uploads = new HashMap<>();
    private final Map<ScenarioItem<Integer>, Archived> files = new HashMap<>();
    private final Map<ScenarioItem<Integer>, Exchange> latest = new HashMap<>();
    private final Map<ScenarioItem<Integer>, Exchange> polls = new HashMap<>();
    private final Map<ScenarioItem<Integer>, Integer> bytesAllowed = new HashMap<>();
    private final Map<ScenarioItem<Integer>, Integer> bytesSent = new HashMap<>();

    enum Fault implements ScenarioFault {
        DAMAGED,
        ERROR,
        CUT_OFF,
        LAST_RESPONSE_LOST,
        KILLED,
        PROCESSING_FAILS,
        REJECTED
    }

    private record Upload(ScenarioItem<Integer> backup, int size, ByteArrayOutputStream received) {
        Upload(ScenarioItem<Integer> backup, int size) {
            this(backup, size, new ByteArrayOutputStream());
        }
    }

    /// @param outcome the status from `processedAt` on
    private record Archived(String sha256, Instant processedAt, String outcome, Exchange finishedBy) {}

    UploadArchive(ScenarioLog<Integer> log) {
        this.log = log;
        log.items().forEach(backup -> bytesAllowed.put(backup, backup.data()));
    }

    static List<ScenarioItem<Integer>> items(int part, int seed, Random random) {
        var all = new ArrayList<Fault>();
        if (part > 1) {
            all.add(Fault.DAMAGED);
        }
        if (part >= 3) {
            all.addAll(List.of(Fault.ERROR, Fault.CUT_OFF, Fault.LAST_RESPONSE_LOST));
        }
        var backups = new ArrayList<ScenarioItem<Integer>>();
        BiConsumer<Integer, List<? extends ScenarioFault>> add = (size, listed) -> {
            var faults = new ArrayList<ScenarioFault>(listed);
            // Too many to send again and wait for one after another.
            if (part == 4 && seed % 2 == 0 && backups.size() < 7 && !faults.contains(Fault.PROCESSING_FAILS)) {
                faults.add(Fault.PROCESSING_FAILS);
            }
            backups.add(new ScenarioItem<>(backups.size() + 1, size, faults));
        };
        List<ScenarioFault> worst =
                List.of(Fault.DAMAGED, Fault.ERROR, seed % 2 == 0 ? Fault.LAST_RESPONSE_LOST : Fault.CUT_OFF);
        add.accept(1_500, worst.stream().filter(all::contains).toList());
        add.accept(0, List.of());
        add.accept(part == 1 ? BODY_BYTES_MAX : 2 * BODY_BYTES_MAX, part == 4 ? List.of(Fault.REJECTED) : List.of());
        if (part == 4) {
            all.addAll(List.of(Fault.PROCESSING_FAILS, Fault.REJECTED));
        }
        for (List<ScenarioFault> faults : ScenarioFault.spread(all, all, part < 3 ? 0 : 2, random)) {
            add.accept(21_000 + random.nextInt(3_000), faults);
        }
        if (part > 1) {
            add.accept(25_000, part == 2 ? List.of() : List.of(Fault.ERROR, Fault.DAMAGED, Fault.CUT_OFF));
        }
        // The most failures of one kind: in a small file, in a first piece, and in a last one.
        if (part < 4) {
            for (Fault fault : all) {
                for (int size : List.of(BODY_BYTES_MAX, BODY_BYTES_MAX + 1, 5_500)) {
                    add.accept(size, Collections.nCopies(3, fault));
                }
            }
        }
        if (part == 3 && seed % 2 == 0) {
            add.accept(1_000, List.of()); // it has no failures, whose allowance would cover sending it again
            List.of(22_000, 1_500).forEach(size -> add.accept(size, List.of(Fault.KILLED)));
        }
        return backups;
    }

    private static byte[] content(ScenarioItem<Integer> backup) {
        var bytes = new byte[backup.data()];
        new Random(backup.number()).nextBytes(bytes);
        return bytes;
    }

    private static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(Sha256Builder.newDigest().digest(bytes));
    }

    @Override
    public Response answer(Exchange exchange) {
        Request request = exchange.request();
        String route = request.route();
        String name = route.substring(route.lastIndexOf('/') + 1);
        Optional<ScenarioItem<Integer>> backup = log.item(PREFIX, name);
        Optional<Upload> upload = Optional.ofNullable(uploads.get(name));
        int length = request.bytes().length;
        String offset = request.query("offset").orElse("");
        Optional<Response> response = switch (route.substring(0, route.length() - name.length())) {
            case "PUT /v1/files/" -> backup.map(each -> put(exchange, new Upload(each, length), "0"));
            case "GET /v1/files/" -> backup.flatMap(each -> poll(exchange, each));
            case "PUT /v1/uploads/" -> upload.map(each -> put(exchange, each, offset));
            case "GET /v1/uploads/" -> upload.map(UploadArchive::progress);
            default -> route.equals("POST /v1/uploads") ? Optional.of(open(exchange)) : Optional.empty();
        };
        return response.orElse(Response.NOT_FOUND);
    }

    private Response open(Exchange exchange) {
        Request request = exchange.request();
        Optional<ScenarioItem<Integer>> backup = log.item(PREFIX, request.field("name"));
        if (backup.isEmpty() || !request.field("size").matches("\\d{1,9}")) {
            return Response.error(400, "bad_request", "Send the name of one of your backups, and its size in bytes.");
        }
        String id = "up_" + (uploads.size() + 1);
        var upload = new Upload(backup.get(), Integer.parseInt(request.field("size")));
        uploads.put(id, upload);
        finishIfWhole(exchange, upload);
        return Response.of(201, "id", id, "offset", 0);
    }

    private static Response progress(Upload upload) {
        return Response.of(200, "offset", upload.received.size(), "size", upload.size);
    }

    private Response put(Exchange exchange, Upload upload, String offset) {
        int length = exchange.request().bytes().length;
        latest.put(upload.backup, exchange.showRequest(length + " bytes"));
        if (length > BODY_BYTES_MAX) {
            return Response.error(413, "too_large", "A request carries at most 4,096 bytes.");
        }
        ScenarioItem<Integer> backup = upload.backup;
        int sent = bytesSent.merge(backup, length, Integer::sum);
        int allowed = bytesAllowed.getOrDefault(backup, 0);
        if (sent > allowed) {
            String message = "You sent %s bytes of %s, but its size of %s and its failures allow only %s."
                    .formatted(sent, PREFIX + backup.number(), backup.data(), allowed);
            log.fail("sent-again", backup, message, exchange);
        }
        if (!offset.equals(Integer.toString(upload.received.size()))) {
            exchange.note("the offset is " + upload.received.size());
            return Response.error(409, "wrong_offset", "A piece has to begin at the upload's offset.");
        } else if (length > upload.size - upload.received.size() || (length == 0 && upload.size > 0)) {
            return Response.error(400, "bad_piece", "A piece can't be empty, or go past the end of the file.");
        }
        return store(exchange, upload);
    }

    /// Faults come late in a file, where starting over is expensive.
    private boolean strikes(Upload upload, int end, Fault fault) {
        boolean struck = end >= upload.size * 3L / 4 && log.strikes(upload.backup, fault);
        if (struck) {
            bytesAllowed.merge(upload.backup, 2 * BODY_BYTES_MAX, Integer::sum);
        }
        return struck;
    }

    private Response store(Exchange exchange, Upload upload) {
        byte[] bytes = exchange.request().bytes();
        int end = upload.received.size() + bytes.length;
        String checksum = exchange.request().header("Content-SHA256");
        if (strikes(upload, end, Fault.ERROR)) {
            return Response.SERVER_ERROR;
        } else if (bytes.length > 0 && strikes(upload, end, Fault.DAMAGED)) {
            bytes[bytes.length / 2] ^= 1;
            exchange.note("damaged on the way");
        }
        if (!checksum.isEmpty() && !checksum.equalsIgnoreCase(sha256(bytes))) {
            return Response.error(422, "wrong_checksum", "The bytes that arrived have another SHA-256.");
        }
        boolean killed = strikes(upload, end, Fault.KILLED);
        if (killed || strikes(upload, end, Fault.CUT_OFF)) {
            int kept = uploads.containsValue(upload) ? bytes.length / 3 : 0;
            upload.received.write(bytes, 0, kept);
            exchange.note(kept + " bytes were kept");
            return killed ? Response.KILL : Response.CLOSED;
        }
        upload.received.writeBytes(bytes);
        finishIfWhole(exchange, upload);
        if (end == upload.size && strikes(upload, end, Fault.LAST_RESPONSE_LOST)) {
            exchange.note("all bytes were kept");
            return Response.CLOSED;
        }
        return progress(upload);
    }

    private void finishIfWhole(Exchange exchange, Upload upload) {
        ScenarioItem<Integer> backup = upload.backup;
        if (upload.received.size() == upload.size) {
            String outcome = backup.has(Fault.REJECTED) ? "rejected" : "stored";
            if (log.strikes(backup, Fault.PROCESSING_FAILS)) {
                outcome = "failed";
                bytesAllowed.merge(backup, backup.data(), Integer::sum);
            }
            Instant processedAt = log.now().plusSeconds(log.part() < 4 ? 0 : 300 - backup.number() % 3 * 20L);
            files.put(backup, new Archived(sha256(upload.received.toByteArray()), processedAt, outcome, exchange));
            polls.remove(backup);
        }
    }

    private String status(Archived file) {
        return log.now().isBefore(file.processedAt) ? "processing" : file.outcome;
    }

    private Optional<Response> poll(Exchange exchange, ScenarioItem<Integer> backup) {
        Archived file = files.get(backup);
        if (file == null) {
            return Optional.empty();
        }
        latest.put(backup, exchange.showResponse(status(file)));
        if (!status(file).equals("processing")) {
            return Optional.of(Response.of(200, "status", status(file), "sha256", file.sha256));
        }
        int seconds = polls.containsKey(backup) ? 60 : 20 + backup.number() * 7 % 40;
        Exchange before = polls.put(backup, exchange.showResponse("processing check_after=" + seconds));
        long told = before == null ? 0 : Long.parseLong(before.response().field("check_after"));
        if (before != null && Duration.between(before.at(), exchange.at()).toMillis() < told * 1_000 - 500) {
            String message = "You were told to wait %s seconds, but asked about %s sooner."
                    .formatted(told, PREFIX + backup.number());
            log.fail("too-early", backup, message, before, exchange);
        }
        return Optional.of(Response.of(200, "status", "processing", "check_after", seconds));
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of("upload"));
        for (ScenarioItem<Integer> backup : log.items()) {
            arguments.add(PREFIX + backup.number());
            program.folder().write(arguments.getLast(), content(backup));
        }
        List<String> printed = program.run(arguments.toArray(String[]::new));
        log.items().forEach(this::checkArchived);
        new PrintedLines<>(log, PREFIX, latest)
                .check(printed, backup -> Optional.ofNullable(files.get(backup)).map(Archived::outcome), _ -> "");
        if (log.part() == 4 && log.elapsed().toSeconds() > 1_800) {
            log.fail("too-slow", "Your program took more than 30 minutes.");
        }
    }

    private void checkArchived(ScenarioItem<Integer> backup) {
        String name = PREFIX + backup.number();
        Archived file = files.get(backup);
        if (file == null) {
            log.fail("not-uploaded", backup, "Tamarack never got all of " + name + ".");
        } else if (!file.sha256.equals(sha256(content(backup)))) {
            log.fail("corrupt", backup, "Tamarack's copy of " + name + " differs from yours.", file.finishedBy);
        } else if (status(file).matches("processing|failed")) {
            String message = "Your program ended while the status of %s was %s.".formatted(name, status(file));
            log.fail("not-stored", backup, message, latest.getOrDefault(backup, file.finishedBy));
        }
    }
}
