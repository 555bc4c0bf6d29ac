package dev.faultline.harness.tls;

import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/** Checks a server's certificate chain and its name, by the rules of RFC 6125, regardless of the server's address. */
final class ServerNameVerifier extends X509ExtendedTrustManager {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private final X509TrustManager authorities;
    private final String name;

    ServerNameVerifier(X509TrustManager authorities, String name) {
        this.authorities = authorities;
        this.name = name.toLowerCase(Locale.ROOT);
    }

    static boolean isAddress(String name) {
        return name.matches("\\d{1,3}(\\.\\d{1,3}){3}") || name.contains(":");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        try {
            authorities.checkServerTrusted(chain, authType);
        } catch (CertificateException e) {
            Throwable reason = e;
            while (reason.getCause() != null) {
                reason = reason.getCause();
            }
            throw new CertificateException(
                    reason instanceof CertificateExpiredException
                            ? "the server's certificate has expired"
                            : "the server's certificate, issued by " + chain[0].getIssuerX500Principal()
                                    + ", is not trusted: " + reason.getMessage(),
                    e);
        }
        List<String> names = names(chain[0]);
        if (names.stream().noneMatch(this::matches)) {
            throw new CertificateException("the server's certificate is not for " + name
                    + (names.isEmpty() ? "" : ", but for " + String.join(", ", names)));
        }
    }

    /** Like the JDK, it falls back on the common name only if the certificate lists no DNS name. */
    private List<String> names(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> all = certificate.getSubjectAlternativeNames();
        Integer type = isAddress(name) ? IP_ADDRESS : DNS_NAME;
        List<String> listed = all == null
                ? List.of()
                : all.stream()
                        .filter(entry -> type.equals(entry.get(0)))
                        .map(entry -> String.valueOf(entry.get(1)))
                        .toList();
        if (!listed.isEmpty() || isAddress(name)) {
            return listed;
        }
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> String.valueOf(part.getValue()))
                            .toList();
        } catch (InvalidNameException e) {
            throw new CertificateException("the subject of the server's certificate is malformed", e);
        }
    }

    private boolean matches(String listed) {
        if (name.contains(":")) {
            return listed.contains(":") && isSameIpv6Address(listed);
        }
        String pattern = listed.toLowerCase(Locale.ROOT);
        int dot = name.indexOf('.');
        return pattern.equals(name) || (dot > 0 && pattern.equals("*" + name.substring(dot)));
    }

    /** The JDK parses a string in brackets as an address, without a DNS lookup. */
    private boolean isSameIpv6Address(String listed) {
        try {
            return InetAddress.getAllByName("[" + name + "]")[0].equals(
                    InetAddress.getAllByName("[" + listed + "]")[0]);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
