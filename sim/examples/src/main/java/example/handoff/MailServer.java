package example.handoff;

/** A slow service that sends mail. */
interface MailServer {

    void sendWelcome(String user) throws InterruptedException;
}
