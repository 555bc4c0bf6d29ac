package dev.faultline.harness.cluster.ssh;

import com.jcraft.jsch.HostKey;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import java.nio.charset.StandardCharsets;

/**
 * A login with keys that were made for one run.
 *
 * @param name of the node, under which the host's key is known
 * @param identity the client's key
 * @param hostKey the public key that the host must prove to have, one line as in {@code authorized_keys}
 */
record PerRunLogin(String name, String address, int port, String user, SshKey identity, String hostKey)
        implements Login {

    @Override
    public JSch keys() throws JSchException {
        JSch jsch = new JSch();
        jsch.addIdentity(name, identity.privateKey().getBytes(StandardCharsets.US_ASCII), null, null);
        jsch.getHostKeyRepository().add(new HostKey(name, HostKey.ED25519, SshKey.blob(hostKey)), null);
        return jsch;
    }

    @Override
    public void configure(Session session) {
        session.setHostKeyAlias(name);
        session.setConfig("server_host_key", "ssh-ed25519");
    }
}
