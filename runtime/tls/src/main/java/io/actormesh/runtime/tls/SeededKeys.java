package io.actormesh.runtime.tls;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.EllipticCurve;
import javax.crypto.KeyAgreement;

/**
 * Derives a P-256 key pair from a seed. A seeded {@code KeyPairGenerator} cannot do so, because the
 * way in which it uses random bytes differs between JDKs.
 */
final class SeededKeys {

  static final ECGenParameterSpec CURVE = new ECGenParameterSpec("secp256r1");

  private final KeyFactory factory;
  private final ECParameterSpec parameters;

  private SeededKeys() throws GeneralSecurityException {
    AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
    named.init(CURVE);
    this.parameters = named.getParameterSpec(ECParameterSpec.class);
    this.factory = KeyFactory.getInstance("EC");
  }

  /** Returns the key pair of a seed, which needs at least 40 bytes to avoid a bias. */
  static KeyPair of(byte[] seed) throws GeneralSecurityException {
    return new SeededKeys().derive(seed);
  }

  private KeyPair derive(byte[] seed) throws GeneralSecurityException {
    // The range excludes 1 and the last two scalars, for which the addition below is undefined.
    BigInteger scalars = parameters.getOrder().subtract(BigInteger.valueOf(4));
    BigInteger scalar = new BigInteger(1, seed).mod(scalars).add(TWO);
    BigInteger x = multiply(scalar);
    ECPoint point = new ECPoint(x, recoverY(x, multiply(scalar.add(ONE))));
    return new KeyPair(
        factory.generatePublic(new ECPublicKeySpec(point, parameters)), privateKey(scalar));
  }

  /**
   * Returns the x coordinate of a multiple of the generator. A key agreement is the only public API
   * that multiplies a point, and it does so in constant time.
   */
  private BigInteger multiply(BigInteger scalar) throws GeneralSecurityException {
    KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
    agreement.init(privateKey(scalar));
    agreement.doPhase(
        factory.generatePublic(new ECPublicKeySpec(parameters.getGenerator(), parameters)), true);
    return new BigInteger(1, agreement.generateSecret());
  }

  /**
   * Returns the y coordinate of a point P from the x coordinates of P and P + G. The addition law
   * is {@code (y - gy)² = (sumX + x + gx)(x - gx)²}, and the curve's equation supplies {@code y²},
   * so the law is linear in y.
   */
  private BigInteger recoverY(BigInteger x, BigInteger sumX) {
    EllipticCurve curve = parameters.getCurve();
    BigInteger prime = ((ECFieldFp) curve.getField()).getP();
    BigInteger gx = parameters.getGenerator().getAffineX();
    BigInteger gy = parameters.getGenerator().getAffineY();
    BigInteger ySquared = x.pow(2).add(curve.getA()).multiply(x).add(curve.getB());
    BigInteger differenceSquared = sumX.add(x).add(gx).multiply(x.subtract(gx).pow(2));
    return ySquared
        .add(gy.pow(2))
        .subtract(differenceSquared)
        .multiply(gy.multiply(TWO).modInverse(prime))
        .mod(prime);
  }

  private PrivateKey privateKey(BigInteger scalar) throws GeneralSecurityException {
    return factory.generatePrivate(new ECPrivateKeySpec(scalar, parameters));
  }
}
