package io.holdfast.spi.api;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Decides who may ask the Apis, and from which web pages. The front asks this service before any {@link Api}; where there are several, the
 * one of the highest service ranking decides. While the Access of an installed bundle is missing, the front answers 503.
 */
@NullMarked
@ConsumerType
public interface Access {
    /**
     * Judges a request before an Api sees it. Must not block.
     *
     * @param slot   the listener's, as {@link Api} has it: {@code rest}
     * @param isOpen whether the Api answers this request to everybody
     */
    Verdict judge(String slot, HttpServletRequest request, boolean isOpen);

    /**
     * Whether a request that passed {@link #judge} may continue. The front asks a few times a second, on its own thread, and closes the
     * connection if the answer is false. Override this if credentials can expire or be revoked. Must not block or read the body.
     */
    default boolean isStillAllowed(String slot, HttpServletRequest request, boolean isOpen) {
        return true;
    }

    /** A token that stands for the credentials of this request from now on; empty = it has none, or none are asked for. */
    default Optional<String> token(String slot, HttpServletRequest request) {
        return Optional.empty();
    }

    /** A token that stands for the credentials of this request for so long; empty also if this service has no tokens that expire. */
    default Optional<String> token(String slot, HttpServletRequest request, Duration lifetime) {
        return Optional.empty();
    }

    /** Whether a browser sends this request for a page of another origin. False for command lines and libraries. Source: Fetch Metadata. */
    static boolean isOtherSite(HttpServletRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        String origin = request.getHeader("Origin");
        return origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(request.getHeader("Host"));
    }

    /**
     * What becomes of a request.
     *
     * @param status  0 = the Api answers it; else the status of the answer
     * @param reason  for the client; empty = the answer has no body
     * @param headers of the answer, whoever gives it
     */
    record Verdict(int status, String reason, List<Header> headers) {
        public boolean passes() {
            return status == 0;
        }
    }

    /** A header of an answer. */
    record Header(String name, String value) {}
}
