package io.holdfast.testkit.ipfs;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The calls of kubo's RPC that a cluster makes. Source: answers of kubo 0.43. */
final class FakeRpc {
    private static final Map<String, Integer> CODECS = Map.of("raw", 0x55, "dag-pb", 0x70, "dag-cbor", 0x71, "dag-json", 0x0129);
    /** Where the CID begins in the header of a CAR with one root. */
    private static final int ROOT_IN_HEADER = 13;

    private final FakeRepo repo;
    /** Pins share it and a collection takes it alone. As in Go, a waiting collection stops later pins. */
    final ReentrantReadWriteLock gcLock = new ReentrantReadWriteLock(true);
    volatile boolean searches;

    FakeRpc(FakeRepo repo) {
        this.repo = repo;
    }

    void answer(DaemonCall call) throws IOException {
        try {
            switch (call.path()) {
                case "id" -> call.answer(200, "{\"ID\":\"12D3KooWJsAJp8TfhdGfJkgrLZ2no9LkiVssVTUfa1F38yJAScmP\",\"PublicKey\":\"\",\"Addresses\":"
                        + "[\"/ip4/127.0.0.1/tcp/4001/p2p/12D3KooWJsAJp8TfhdGfJkgrLZ2no9LkiVssVTUfa1F38yJAScmP\"],\"AgentVersion\":\"kubo/0.43.0\"}\n");
                case "version" -> call.answer(200, "{\"Version\":\"0.43.0\",\"Commit\":\"\",\"Repo\":\"18\"}\n");
                case "pin/ls" -> pinLs(call);
                case "pin/add" -> pinAdd(call);
                case "repo/version" -> call.answer(200, "{\"Version\":\"18\"}\n");
                case "repo/verify" -> call.answer(200,
                        "{\"Msg\":\"\",\"Progress\":1}\n".repeat(call.arg("drop").equals("true") ? repo.dropAltered() : 0));
                case "block/rm" -> blockRm(call);
                case "pin/rm" -> {
                    Cid cid = cid(call.arg("arg"));
                    locked(gcLock.readLock(), () -> {
                        repo.unpin(cid);
                        return cid;
                    });
                    call.answer(200, "{\"Pins\":[\"" + cid + "\"]}\n");
                }
                case "pin/update" -> pinUpdate(call);
                case "repo/stat" -> call.answer(200, "{\"RepoSize\":" + repo.size() + ",\"StorageMax\":10000000000,\"NumObjects\":0}\n");
                case "repo/gc" -> gc(call);
                case "swarm/peers" -> call.answer(200, "{\"Peers\":[{\"Addr\":\"/ip4/127.0.0.1/tcp/4002\",\"Peer\":"
                        + "\"12D3KooWA4Xop1JaT3MHxwYMkCepYsv4iPVopMXwCz5iHYdBfeSB\"}]}\n");
                case "swarm/connect" -> call.answer(200, "{\"Strings\":[\"connect success\"]}\n");
                case "resolve" -> resolve(call);
                case "block/put" -> blockPut(call);
                case "dag/import" -> dagImport(call);
                case "block/get" -> blockGet(call);
                case "block/stat" -> {
                    Cid cid = cid(call.arg("arg"));
                    call.answer(200, "{\"Key\":\"" + cid + "\",\"Size\":" + repo.get(cid).length + "}\n");
                }
                default -> call.answer(404, "404 page not found\n");
            }
        } catch (FakeRepo.KuboError e) {
            call.error(e.getMessage());
        }
    }

    private interface Change<T> {
        T run() throws FakeRepo.KuboError;
    }

    private static <T> T locked(Lock lock, Change<T> change) throws FakeRepo.KuboError {
        lock.lock();
        try {
            return change.run();
        } finally {
            lock.unlock();
        }
    }

    private void blockRm(DaemonCall call) throws IOException, FakeRepo.KuboError {
        Cid cid = cid(call.arg("arg"));
        try {
            locked(gcLock.writeLock(), () -> {
                repo.remove(cid);
                return cid;
            });
            call.answer(200, "{\"Hash\":\"" + cid + "\"}\n");
        } catch (FakeRepo.KuboError e) {
            call.answer(200, "{\"Hash\":\"" + cid + "\",\"Error\":\"" + e.getMessage() + "\"}\n");
        }
    }

    private static Cid cid(String text) throws FakeRepo.KuboError {
        try {
            return Cid.parse(text.startsWith("/ipfs/") ? text.substring(6) : text);
        } catch (IllegalArgumentException e) {
            throw new FakeRepo.KuboError("invalid path \"" + text + "\": path does not have enough components");
        }
    }

    private void pinLs(DaemonCall call) throws IOException, FakeRepo.KuboError {
        String type = call.arg("type").isEmpty() ? "all" : call.arg("type");
        if (!call.arg("arg").isEmpty()) {
            Cid cid = cid(call.arg("arg"));
            String found = repo.type(cid, type);
            call.chunk("{\"Cid\":\"" + cid + "\",\"Type\":\"" + found + "\"}\n");
        } else {
            StringBuilder lines = new StringBuilder();
            for (Map.Entry<Cid, String> pin : repo.pins().entrySet()) {
                if (type.equals("all") || type.equals(pin.getValue())) {
                    lines.append("{\"Cid\":\"").append(pin.getKey()).append("\",\"Type\":\"").append(pin.getValue()).append("\"}\n");
                }
                if (lines.length() > 16_000) {
                    call.chunk(lines.toString());
                    lines.setLength(0);
                }
            }
            call.chunk(lines.toString());
        }
        call.end(null);
    }

    private void pinAdd(DaemonCall call) throws IOException, FakeRepo.KuboError {
        Cid cid = cid(call.arg("arg"));
        boolean recursive = !call.arg("recursive").equals("false");
        if (searches && repo.missing(cid, recursive) != null) {
            call.chunk("{\"Progress\":0}\n");
            call.hang();
            return;
        }
        byte[] root = repo.has(cid) ? repo.get(cid) : null;
        int blocks = locked(gcLock.readLock(), () -> {
            // kubo reads the root before it takes the lock, and stores it again afterwards
            if (root != null) {
                repo.store(cid, root);
            }
            return repo.pin(cid, recursive);
        });
        if (blocks > 0 && call.arg("progress").equals("true")) {
            call.chunk("{\"Progress\":" + blocks + ",\"Bytes\":0}\n");
        }
        call.chunk("{\"Pins\":[\"" + cid + "\"]}\n");
        call.end(null);
    }

    private void pinUpdate(DaemonCall call) throws IOException, FakeRepo.KuboError {
        List<String> args = call.args("arg");
        repo.update(cid(args.get(0)), cid(args.get(1)), !call.arg("unpin").equals("false"));
        call.answer(200, "{\"Pins\":[\"/ipfs/" + args.get(0) + "\",\"/ipfs/" + args.get(1) + "\"]}\n");
    }

    private void gc(DaemonCall call) throws IOException {
        call.chunk("");
        try {
            for (Cid removed : locked(gcLock.writeLock(), repo::collect)) {
                call.chunk("{\"Key\":{\"/\":\"" + removed + "\"}}\n");
            }
        } catch (FakeRepo.KuboError e) {
            call.chunk("{\"Key\":null,\"Error\":\"garbage collection aborted: could not retrieve some links\"}\n");
        }
        call.end(null);
    }

    private void resolve(DaemonCall call) throws IOException, FakeRepo.KuboError {
        String[] parts = call.arg("arg").split("/", 4);
        if (!parts[1].equals("ipfs")) {
            throw new FakeRepo.KuboError("could not resolve name");
        }
        Cid root = cid(parts[2]);
        call.answer(200, "{\"Path\":\"/ipfs/" + (parts.length < 4 ? root : repo.resolve(root, parts[3])) + "\"}\n");
    }

    private void blockPut(DaemonCall call) throws IOException, FakeRepo.KuboError {
        byte[] data = part(call.body());
        String name = call.arg("mhtype").isEmpty() ? "sha2-256" : call.arg("mhtype");
        try {
            byte[] digest = MessageDigest.getInstance(name.equals("sha2-512") ? "SHA-512" : "SHA-256").digest(data);
            Cid cid = call.arg("format").equals("v0") ? Cid.v0(digest)
                    : Cid.v1(CODECS.getOrDefault(call.arg("cid-codec"), Cid.RAW), Multihash.of(name, digest));
            repo.store(cid, data);
            if (call.arg("pin").equals("true")) {
                repo.pinned(cid, "recursive");
            }
            call.answer(200, "{\"Key\":\"" + cid + "\",\"Size\":" + data.length + "}\n");
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    private void dagImport(DaemonCall call) throws IOException, FakeRepo.KuboError {
        if (!new String(call.body(), StandardCharsets.ISO_8859_1).contains("\r\n\r\n")) {
            call.end(null);
            return;
        }
        ByteBuffer car = ByteBuffer.wrap(part(call.body()));
        byte[] header = section(car);
        int blocks = 0;
        for (; car.hasRemaining(); blocks++) {
            byte[] section = section(car);
            Cid cid = Cid.ofPrefix(section, 0);
            byte[] data = Arrays.copyOfRange(section, cid.size(), section.length);
            if (cid.multihash().verify(data) != Multihash.Verdict.MATCHES) {
                throw new FakeRepo.KuboError("import failed: mismatch in content integrity, expected: " + cid);
            }
            repo.store(cid, data);
        }
        if (call.arg("pin-roots").equals("true")) {
            pinRoot(call, Cid.ofPrefix(header, ROOT_IN_HEADER));
            return;
        }
        call.answer(200, "{\"Stats\":{\"BlockCount\":" + blocks + ",\"BlockBytesCount\":" + car.capacity() + "}}\n");
    }

    private void pinRoot(DaemonCall call, Cid root) throws IOException {
        String error = "";
        try {
            repo.pin(root, true);
        } catch (FakeRepo.KuboError e) {
            error = e.getMessage();
        }
        call.answer(200, "{\"Root\":{\"Cid\":{\"/\":\"" + root + "\"},\"PinErrorMsg\":\"" + error + "\"}}\n");
    }

    /** The next section of a CAR, which has its length before it. */
    private static byte[] section(ByteBuffer car) {
        int length = 0;
        int shift = 0;
        byte b;
        do {
            b = car.get();
            length |= (b & 0x7f) << shift;
            shift += 7;
        } while (b < 0);
        byte[] section = new byte[length];
        car.get(section);
        return section;
    }

    /** The content of the only part of this multipart body. */
    private static byte[] part(byte[] body) {
        String text = new String(body, StandardCharsets.ISO_8859_1);
        String boundary = text.substring(0, text.indexOf("\r\n"));
        int from = text.indexOf("\r\n\r\n") + 4;
        return Arrays.copyOfRange(body, from, text.lastIndexOf("\r\n" + boundary));
    }

    private void blockGet(DaemonCall call) throws IOException, FakeRepo.KuboError {
        Cid cid = cid(call.arg("arg"));
        if (searches && !repo.has(cid) && !call.arg("offline").equals("true")) {
            call.hang();
            return;
        }
        call.answer(200, repo.get(cid));
    }
}
