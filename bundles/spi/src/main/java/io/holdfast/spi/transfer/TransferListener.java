package io.holdfast.spi.transfer;

import io.holdfast.model.Pin;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ConsumerType;

/** Follows a backup or a restore. Calls may come from several threads at once. */
@NullMarked
@ConsumerType
public interface TransferListener {

    /** Reports the progress. Calls are frequent. */
    void progress(Transfer transfer);

    /** Reports a pin whose content is incomplete. The transfer continues with the other pins. */
    void failed(Pin pin, String reason);

    /** Reports a damaged or missing file of the backup, once for each file. */
    void damaged(String problem);
}
