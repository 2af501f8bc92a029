package example.handoff;

/** A slow service that sends email. */
interface MailServer {

    void sendWelcome(String user) throws InterruptedException;
}
