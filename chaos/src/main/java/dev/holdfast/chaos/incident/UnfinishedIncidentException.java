package dev.holdfast.chaos.incident;

/// The replay did not finish, so it has no result.
public final class UnfinishedIncidentException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private UnfinishedIncidentException(Throwable cause) {
    super("The replay could not be finished: " + cause.getMessage(), cause);
  }

  public static UnfinishedIncidentException because(Throwable cause) {
    return cause instanceof UnfinishedIncidentException already
        ? already
        : new UnfinishedIncidentException(cause);
  }
}
