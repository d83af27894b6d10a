package io.holdfast.cluster.internal.requests;

import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestInfo;
import io.holdfast.spi.request.RequestStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far a request is, by what the peers say of its CID. Source: IPFS Cluster 1.1.6, pinsvcapi.go. Differs: a peer that cannot be asked
 * does not make a request fail while others tell of it, and what has vanished from a daemon is queued, since it will be pinned again.
 */
final class RequestProgress {
    /** What a peer says of content that it should have and does not have yet. Trackers find these without looking at all pins. */
    static final StatusFilter UNFINISHED = StatusFilter.of(TrackerStatus.PIN_ERROR, TrackerStatus.PIN_QUEUED, TrackerStatus.PINNING,
            TrackerStatus.UNEXPECTEDLY_UNPINNED);

    private RequestProgress() {}

    static RequestStatus of(GlobalPinInfo info) {
        Set<TrackerStatus> said = EnumSet.noneOf(TrackerStatus.class);
        peers(info).forEach(peer -> said.add(peer.status()));
        if (said.contains(TrackerStatus.PIN_ERROR)) {
            return RequestStatus.FAILED;
        }
        if (said.contains(TrackerStatus.PIN_QUEUED) || said.contains(TrackerStatus.UNEXPECTEDLY_UNPINNED)) {
            return RequestStatus.QUEUED;
        }
        if (said.contains(TrackerStatus.PINNING)) {
            return RequestStatus.PINNING;
        }
        if (said.contains(TrackerStatus.PINNED) || said.contains(TrackerStatus.SHARDED)) {
            return RequestStatus.PINNED;
        }
        // if all peers answer and none reports on the pin, the allocated ones have not applied it yet
        return said.contains(TrackerStatus.CLUSTER_ERROR) ? RequestStatus.FAILED : RequestStatus.QUEUED;
    }

    private static Collection<PinInfoShort> peers(GlobalPinInfo info) {
        return info.peerMap() == null ? List.of() : info.peerMap().values();
    }

    /** The request with what the peers say of its CID. */
    static RequestInfo info(PinRequest request, GlobalPinInfo info) {
        List<Multiaddr> delegates = new ArrayList<>();
        for (PinInfoShort peer : peers(info)) {
            PeerId daemon = peer.ipfsPeerId();
            if (daemon != null && peer.ipfsAddresses() != null && peer.status() != TrackerStatus.REMOTE) {
                peer.ipfsAddresses().forEach(address -> delegates.add(address.peer().isPresent() ? address : address.withPeer(daemon)));
            }
        }
        String errors = info.peerMap() == null ? "" : info.peerMap().entrySet().stream().filter(e -> !e.getValue().error().isEmpty())
                .map(RequestProgress::error).sorted().collect(Collectors.joining("\n"));
        return new RequestInfo(request, of(info), delegates.stream().distinct().toList(), errors);
    }

    private static String error(Map.Entry<PeerId, PinInfoShort> peer) {
        return (peer.getValue().peername().isEmpty() ? peer.getKey().toString() : peer.getValue().peername()) + ": "
                + peer.getValue().error();
    }
}
