package io.actormesh.meshctl;

import java.io.IOException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The {@code meshctl authority} command. */
@Command(
    name = "authority",
    description =
        "Prints the CA certificate of the mesh's secret, with which curl or Prometheus verifies the admin port.")
final class AuthorityCommand implements Callable<Integer> {

  private final CommandContext context;

  AuthorityCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, CertificateEncodingException {
    MeshSecrets secrets = context.requireSecrets();
    X509Certificate[] chain = context.newClient().certificates();
    if (!SecretTrust.isOfMesh(chain, secrets)) {
      throw new CommandFailure(
          ExitStatus.USAGE,
          "The admin port does not use the certificate of the mesh's secret. Pass the https://"
              + " address of a node that has no admin.certificate-file.");
    }
    context.println("-----BEGIN CERTIFICATE-----");
    context.println(
        Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(chain[1].getEncoded()));
    context.println("-----END CERTIFICATE-----");
    return ExitStatus.SUCCESS.code();
  }
}
