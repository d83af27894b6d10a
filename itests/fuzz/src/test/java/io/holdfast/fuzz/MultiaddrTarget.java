package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.unlessRefused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.holdfast.model.Multiaddr;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the input as the text and as the binary form of a multiaddr. Each form converts to the other and back. */
final class MultiaddrTarget implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        return Stream.of(SeedValues.ADDRESS + "/p2p-circuit/ipfs/" + SeedValues.V0, "/ip6zone/eth0/ip6/fe80::1/udp/1/quic-v1",
                "/ip6/::ffff:127.0.0.1/ipcidr/8", "/dns4/a.example/tcp/443/tls/sni/a.example/ws", "/unix/tmp/socket", "/http-path/a%2fb+c",
                "/onion/" + "a".repeat(16) + ":80", "/onion3/" + "a".repeat(56) + ":1", "/garlic32/" + "a".repeat(52),
                "/garlic64/" + "A".repeat(516), "/memory/18446744073709551615", "/webtransport/certhash/z" + SeedValues.V0)
                .flatMap(text -> Stream.of(text.getBytes(UTF_8), Multiaddr.parse(text).toBytes())).toList();
    }

    @Override
    public boolean check(byte[] input) {
        Optional<Multiaddr> binary = unlessRefused(IllegalArgumentException.class, () -> Multiaddr.ofBytes(input));
        Optional<Multiaddr> text = unlessRefused(IllegalArgumentException.class, () -> Multiaddr.parse(new String(input, UTF_8)));
        binary.ifPresent(MultiaddrTarget::checkForms);
        text.ifPresent(MultiaddrTarget::checkForms);
        return binary.isPresent() || text.isPresent();
    }

    private static void checkForms(Multiaddr address) {
        requireEqual(Multiaddr.parse(address.toString()), address);
        requireEqual(Multiaddr.ofBytes(address.toBytes()), address);
        address.peer().ifPresent(peer -> requireEqual(address.withPeer(SeedValues.PEER).withPeer(peer), address));
    }
}
