package com.example.shop

import io.actormesh.runtime.contract.ServiceContract
import org.apache.pekko.actor.typed.ActorRef
import org.apache.pekko.actor.typed.Behavior
import org.apache.pekko.actor.typed.javadsl.Behaviors

@JvmInline
value class Sku(val code: String) {
    init {
        require(code.isNotBlank()) { "a SKU must not be blank" }
    }
}

enum class Size { SMALL, LARGE }

sealed interface Discount

data class Percent(val rate: Int) : Discount

data object FreeShipping : Discount

data class Product(
    val sku: Sku,
    val name: String,
    val brand: String,
    val note: String?,
    val weight: Int?,
    var size: Size = Size.SMALL,
    val stock: Int = 10,
    val label: String? = "new",
    val tags: List<String> = listOf("general"),
    val discounts: List<Discount> = emptyList(),
    val related: Set<Sku> = emptySet(),
    val isActive: Boolean = true,
) {
    var shelf: String = "A1"
    val title = "$brand $name"
    val slug by lazy { title.lowercase() }
}

sealed class News(val urgent: Boolean) {
    object Subscribed : News(urgent = false)

    class Published(val name: String, val brand: String) : News(urgent = true)
}

sealed interface CatalogCommand

data class Publish(val product: Product, val replyTo: ActorRef<Product>) : CatalogCommand

data class Search(val text: String, val limit: Int = 20, val replyTo: ActorRef<String>) : CatalogCommand

data class Subscribe(val subscriber: ActorRef<News>) : CatalogCommand

data object UnsubscribeAll : CatalogCommand

private class Loaded(val result: Throwable?) : CatalogCommand

fun catalogContract(name: String): ServiceContract<CatalogCommand> =
    ServiceContract.builder(name, CatalogCommand::class.java)
        .operation(Subscribe::class.java) { it.oneWay() }
        .build()

fun catalog(subscribers: Set<ActorRef<News>> = emptySet()): Behavior<CatalogCommand> =
    Behaviors.receiveMessage { message ->
        when (message) {
            is Publish -> {
                subscribers.forEach { it.tell(News.Published(message.product.name, message.product.brand)) }
                message.replyTo.tell(message.product)
                Behaviors.same()
            }
            is Search -> {
                message.replyTo.tell("${message.limit} of ${message.text}")
                Behaviors.same()
            }
            is Subscribe -> {
                message.subscriber.tell(News.Subscribed)
                catalog(subscribers + message.subscriber)
            }
            UnsubscribeAll -> catalog()
            is Loaded -> Behaviors.same()
        }
    }
