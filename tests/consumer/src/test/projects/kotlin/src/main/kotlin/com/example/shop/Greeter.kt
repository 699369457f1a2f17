package com.example.shop

import io.actormesh.runtime.contract.ServiceContract
import io.actormesh.runtime.node.MeshNode
import org.apache.pekko.actor.typed.ActorRef
import org.apache.pekko.actor.typed.Behavior
import org.apache.pekko.actor.typed.javadsl.Behaviors

object Greeter {
    sealed interface Command

    data class Greet(val name: String, val salutation: String = "Hello", val replyTo: ActorRef<Greeting>) : Command

    data class Greeting(val text: String)

    val contract = ServiceContract.of("greeter", Command::class.java)

    fun create(): Behavior<Command> = Behaviors.receiveMessage { message ->
        when (message) {
            is Greet -> message.replyTo.tell(Greeting("${message.salutation}, ${message.name}!"))
        }
        Behaviors.same()
    }
}

fun main() {
    MeshNode.builder().host(Greeter.contract, Greeter::create).expose(Greeter.contract).start()
}
