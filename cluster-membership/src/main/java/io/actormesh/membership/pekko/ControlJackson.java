package io.actormesh.membership.pekko;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.typesafe.config.Config;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperFactory;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider$;
import org.apache.pekko.serialization.jackson.JacksonSerializer;
import scala.Option;

/**
 * Pekko's Jackson CBOR serializer with an {@link ObjectMapper} that ignores the application's
 * Jackson settings and its {@code JacksonObjectMapperProviderSetup}.
 *
 * <p>This class uses internal Pekko API, because the public API derives every mapper from the
 * settings that the application shares. {@code ApplicationSerializationTest} fails if that API
 * changes.
 */
public final class ControlJackson extends JacksonSerializer {

  /** The name of the control message serializer in reference.conf. */
  public static final String BINDING = "actormesh-registry";

  /** The configuration section that all of Pekko's Jackson serializers share. */
  public static final String SECTION = "pekko.serialization.jackson";

  public ControlJackson(ExtendedActorSystem system) {
    super(system, BINDING, mapper(system));
  }

  private static ObjectMapper mapper(ExtendedActorSystem system) {
    Config defaults = PekkoDefaults.section(system.settings().config(), SECTION);
    return JacksonObjectMapperProvider$.MODULE$.createObjectMapper(
        BINDING,
        Option.apply(new CBORFactory()),
        new JacksonObjectMapperFactory(),
        defaults,
        system.dynamicAccess(),
        Option.empty());
  }
}
