package dev.seedlog.sim.testcluster;

import dev.seedlog.sim.driver.BrokerCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Optional;

/** Chooses the one address on which the listener for containers accepts connections. */
final class ContainerHost {

    private ContainerHost() {
    }

    /**
     * Returns the local address at which a container arrives if it connects to {@code host}. An IP address, or a name
     * of one of this host's interfaces, stands for itself. Only a container can resolve any other name, such as
     * {@code host.docker.internal}: it leads to the engine's bridge on Linux, and to loopback with Docker Desktop.
     */
    static String bindAddressFor(String host) {
        if (BrokerCertificate.isIpAddress(host)) {
            return host;
        }
        if (host.equals("localhost")) {
            return ClientAddresses.LOOPBACK;
        }
        try {
            // Docker Desktop also adds its names to the host's own files, but with an address that it does not use.
            Optional<String> own = host.endsWith(".docker.internal") ? Optional.empty() : ownAddress(host);
            if (own.isPresent()) {
                return own.get();
            }
            return addressOf(host.endsWith(".containers.internal") ? "podman0" : "docker0")
                    .orElse(ClientAddresses.LOOPBACK);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to list the network interfaces", e);
        }
    }

    private static Optional<String> ownAddress(String name) throws IOException {
        try {
            InetAddress address = InetAddress.getByName(name);
            boolean isOwn = !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null;
            return isOwn ? Optional.of(address.getHostAddress()) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> addressOf(String interfaceName) throws IOException {
        return Optional.ofNullable(NetworkInterface.getByName(interfaceName)).stream()
                .flatMap(NetworkInterface::inetAddresses).filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress).findFirst();
    }
}
