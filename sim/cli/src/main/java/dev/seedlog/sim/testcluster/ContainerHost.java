package dev.seedlog.sim.testcluster;

import dev.seedlog.sim.driver.BrokerCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/** Chooses the address on which the listener for containers accepts connections. */
final class ContainerHost {

    private static final List<String> DOCKER_BRIDGES = List.of("docker0");
    /** The default bridges of Podman's two network backends. */
    private static final List<String> PODMAN_BRIDGES = List.of("podman0", "cni-podman0");
    private static final String ALL_INTERFACES = "0.0.0.0";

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
            return addressOf(host.endsWith(".containers.internal") ? PODMAN_BRIDGES : DOCKER_BRIDGES)
                    .orElse(ClientAddresses.LOOPBACK);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to list the network interfaces", e);
        }
    }

    private static Optional<String> ownAddress(String name) throws IOException {
        try {
            InetAddress address = InetAddress.getByName(name);
            if (address.isLoopbackAddress()) {
                // Debian maps the host's name to 127.0.1.1, which hides the address under which other hosts know it.
                return isThisHost(name) ? Optional.of(ALL_INTERFACES) : Optional.empty();
            }
            return NetworkInterface.getByInetAddress(address) == null ? Optional.empty()
                    : Optional.of(address.getHostAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static boolean isThisHost(String name) throws UnknownHostException {
        InetAddress local = InetAddress.getLocalHost();
        return name.equalsIgnoreCase(local.getHostName()) || name.equalsIgnoreCase(local.getCanonicalHostName());
    }

    private static Optional<String> addressOf(List<String> bridges) throws IOException {
        return NetworkInterface.networkInterfaces().filter(each -> bridges.contains(each.getName()))
                .flatMap(NetworkInterface::inetAddresses).filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress).findFirst();
    }
}
