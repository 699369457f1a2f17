package com.example.shop

import org.apache.pekko.actor.typed.ActorRef
import org.apache.pekko.persistence.typed.PersistenceId
import org.apache.pekko.persistence.typed.javadsl.CommandHandler
import org.apache.pekko.persistence.typed.javadsl.EventHandler
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior

class Cart(id: String) : EventSourcedBehavior<Cart.Command, Cart.Event, Cart.State>(PersistenceId.of("cart", id)) {

    sealed class Command(open val cartId: String) {
        data class Add(override val cartId: String, val sku: Sku, val count: Int = 1, val replyTo: ActorRef<State>) :
            Command(cartId)

        class Close(cartId: String, val replyTo: ActorRef<State>) : Command(cartId)

        class Show(cartId: String, val replyTo: ActorRef<State>) : Command(cartId)
    }

    sealed interface Event

    data class Added(val sku: Sku, val count: Int) : Event

    object Closed : Event

    data class State(val items: Map<String, Int> = emptyMap(), val last: Sku? = null, val isOpen: Boolean = true)

    override fun emptyState() = State()

    override fun commandHandler() = CommandHandler<Command, Event, State> { state, command ->
        when (command) {
            is Command.Add -> Effect().persist(Added(command.sku, command.count)).thenReply(command.replyTo) { it }
            is Command.Close -> Effect().persist(Closed).thenReply(command.replyTo) { it }
            is Command.Show -> Effect().reply(command.replyTo, state)
        }
    }

    override fun eventHandler() = EventHandler<State, Event> { state, event ->
        when (event) {
            is Added -> state.copy(items = state.items + (event.sku.code to event.count), last = event.sku)
            Closed -> state.copy(isOpen = false)
        }
    }

    // Recovery reads a snapshot of the first event, and replays the others.
    override fun shouldSnapshot(state: State, event: Event, sequenceNr: Long) = sequenceNr == 1L
}
