package io.actormesh.runtime.ingress;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;
import static com.fasterxml.jackson.annotation.JsonProperty.Access.WRITE_ONLY;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;

/** A protocol with Jackson annotations, plain classes and enum messages. */
interface Members {
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record Profile(
      @JsonProperty(access = READ_ONLY) long id,
      @JsonAlias("given") String firstName,
      @JsonProperty(access = WRITE_ONLY) String password,
      @JsonIgnore String passwordHash,
      Email email,
      Role role) {}

  record Email(@JsonValue String address) {}

  enum Role {
    @JsonProperty("admin")
    ADMIN,
    @JsonProperty("guest")
    GUEST
  }

  record Register(Profile profile, ActorRef<Profile> replyTo) implements Members {}

  record Search(
      Email email,
      @JsonProperty("min_role") Role minRole,
      @JsonIgnore boolean unrestricted,
      @JsonIgnore List<Profile> scope,
      ActorRef<Result> replyTo)
      implements Members {}

  record Rename(
      @JsonIgnore long id, @JsonIgnore String tenant, String name, ActorRef<Lookup> replyTo)
      implements Members {}

  record Lookup(Optional<Profile> profile, @JsonIgnore Optional<String> token) {}

  record Echo(Source<Profile, NotUsed> profiles, ActorRef<Source<Profile, NotUsed>> replyTo)
      implements Members {}

  record Watch(@JsonProperty("min_role") Role minRole, ActorRef<Source<Profile, NotUsed>> replyTo)
      implements Members {}

  enum Refresh implements Members {
    INSTANCE
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  final class Configure implements Members {
    public int pageSize = 20;
    public String sort = "name";
    public final ActorRef<Done> replyTo;

    Configure(ActorRef<Done> replyTo) {
      this.replyTo = replyTo;
    }
  }

  interface Result {}

  enum Nobody implements Result {
    INSTANCE
  }

  final class Found implements Result {
    public final List<Profile> profiles;
    private final String queryPlan;

    Found(List<Profile> profiles, String queryPlan) {
      this.profiles = profiles;
      this.queryPlan = queryPlan;
    }

    public boolean isIndexed() {
      return !queryPlan.isEmpty();
    }
  }
}
