package dev.seedlog.env;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class ForwardingNetworkTest {

    /** Otherwise a new method with a default would fail for nodes that connect with TLS or SASL. */
    @Test
    void everythingButConnectIsForwarded() {
        for (Method method : Network.class.getMethods()) {
            if (!method.getName().startsWith("connect")) {
                assertDoesNotThrow(() -> ForwardingNetwork.class.getDeclaredMethod(method.getName(),
                        method.getParameterTypes()));
            }
        }
    }
}
