package com.example.shop

import com.fasterxml.jackson.databind.JsonNode
import com.fasterxml.jackson.databind.ObjectMapper
import io.actormesh.runtime.contract.ServiceContract
import io.actormesh.runtime.node.MeshNodeBuilder
import io.actormesh.runtime.node.Placement
import io.actormesh.testkit.EachNode
import io.actormesh.testkit.MeshCluster
import io.actormesh.testkit.MeshTest
import java.net.URI
import java.net.http.HttpClient
import java.net.http.HttpRequest
import java.net.http.HttpResponse
import java.time.Duration
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe
import org.apache.pekko.actor.typed.ActorRef
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.CsvSource
import org.junit.jupiter.params.provider.ValueSource

/** Node 0 hosts the services, and node 1 is the ingress. */
@MeshTest(
    nodes = 2,
    config = """
        actormesh.services.kryo.codec = kryo
        actormesh.services.cart.codec = kryo
        actormesh.services.default.deadline = 30s
    """,
)
class ShopTest {

    companion object {
        private val timeout = Duration.ofSeconds(30)
        private val catalogs = listOf("cbor", "kryo").associateWith(::catalogContract)
        private val carts = ServiceContract.of("cart", Cart.Command::class.java)
        private val http = HttpClient.newHttpClient()

        @JvmStatic
        @EachNode
        fun node(node: MeshNodeBuilder, index: Int) {
            if (index == 0) {
                catalogs.values.forEach { contract -> node.host(contract) { catalog() } }
                node.host(carts, Placement.keyed("cartId").storing(Cart.Event::class.java, Cart.State::class.java), ::Cart)
                node.host(Greeter.contract, Greeter::create)
            } else {
                node.expose(catalogs.getValue("cbor")) { it.withDefaultRoutes().get("/search", Search::class.java) }
                node.expose(catalogs.getValue("kryo")).expose(carts).expose(Greeter.contract)
            }
        }
    }

    @ParameterizedTest
    @CsvSource("cbor,0", "cbor,1", "kryo,1")
    fun `null and empty values are not replaced by defaults`(service: String, caller: Int, mesh: MeshCluster) {
        val product = Product(
            Sku("t-1"), "Tea", "Acme", note = null, weight = 0, Size.LARGE, stock = 0, label = null, tags = emptyList(),
            discounts = listOf(Percent(5), FreeShipping), related = setOf(Sku("t-2")), isActive = false,
        ).apply { shelf = "B2" }

        val reply = mesh.node(caller).asService().client(catalogs.getValue(service)).ask<Product> { Publish(product, it) }.get()

        assertEquals(product, reply)
        assertSame(FreeShipping, reply.discounts[1])
        assertEquals(listOf("B2", "Acme Tea", "acme tea"), listOf(reply.shelf, reply.title, reply.slug))
    }

    @ParameterizedTest
    @ValueSource(strings = ["cbor", "kryo"])
    fun `subscriber on another node receives objects and classes`(service: String, mesh: MeshCluster) {
        val client = mesh.node(1).asService().client(catalogs.getValue(service))
        val subscriber = TestProbe.create<News>(mesh.node(1).system())
        val product = Product(Sku("t-1"), "Tea", "Acme", null, null)

        client.tell(Subscribe(subscriber.ref())).get()
        assertSame(News.Subscribed, subscriber.receiveMessage(timeout))
        client.ask<Product> { Publish(product, it) }.get()
        val news = subscriber.expectMessageClass(News.Published::class.java, timeout)
        client.tell(UnsubscribeAll).get()
        client.ask<Product> { Publish(product, it) }.get()

        assertEquals(listOf("Tea", "Acme", true), listOf(news.name, news.brand, news.urgent))
        subscriber.expectNoMessage()
    }

    /** The catalog's protocol before properties were added to it. */
    sealed interface Earlier {
        data class Product(val sku: String, val name: String, val brand: String)

        data class Publish(val product: Product, val replyTo: ActorRef<com.example.shop.Product>) : Earlier
    }

    @ParameterizedTest
    @ValueSource(strings = ["cbor", "kryo"])
    fun `properties that an older sender lacks get their defaults`(service: String, mesh: MeshCluster) {
        val client = mesh.node(1).asService().client(ServiceContract.of(service, Earlier::class.java))

        val reply = client.ask<Product> { Earlier.Publish(Earlier.Product("t-1", "Tea", "Acme"), it) }.get()

        assertEquals(Product(Sku("t-1"), "Tea", "Acme", null, null), reply)
        assertEquals("A1", reply.shelf)
    }

    @Test
    fun `entity recovers from its snapshot and events`(mesh: MeshCluster) {
        val client = mesh.node(1).asService().client(carts)
        client.ask<Cart.State> { Cart.Command.Add("c1", Sku("tea"), 2, it) }.get()
        assertEquals(200, post(mesh.ingress("/cart/add"), """{"cartId":"c1","sku":"cup"}""").statusCode())
        client.ask<Cart.State> { Cart.Command.Close("c1", it) }.get()

        mesh.entities("cart").passivate("c1").toCompletableFuture().get()

        assertEquals(
            Cart.State(mapOf("tea" to 2, "cup" to 1), Sku("cup"), isOpen = false),
            client.ask<Cart.State> { Cart.Command.Show("c1", it) }.get(),
        )
    }

    @ParameterizedTest
    @ValueSource(strings = ["cbor", "kryo"])
    fun `omitted JSON fields take their defaults`(service: String, mesh: MeshCluster) {
        val response = post(mesh.ingress("/$service/publish"), """{"product":{"sku":"t-1","name":"Tea","brand":"Acme"}}""")

        val expected = """
            {"sku":"t-1","name":"Tea","brand":"Acme","size":"SMALL","stock":10,"label":"new","tags":["general"],
             "discounts":[],"related":[],"isActive":true,"shelf":"A1","title":"Acme Tea","slug":"acme tea"}
        """
        assertEquals(json(expected), json(response.body()))
    }

    @Test
    fun `explicit JSON values override defaults`(mesh: MeshCluster) {
        val fields = """"sku":"t-1","name":"Tea","brand":"Acme","size":"LARGE","stock":0,"tags":[],"isActive":false,
            "discounts":[{"percent":{"rate":5}},{"free-shipping":{}}],"related":[{"code":"t-2"}],"shelf":"B2""""

        val response = post(mesh.ingress("/cbor/publish"), """{"product":{$fields,"label":null}}""")

        assertEquals(json("""{$fields,"title":"Acme Tea","slug":"acme tea"}"""), json(response.body()))
    }

    @Test
    fun `messages use default arguments for parameters and fields`(mesh: MeshCluster) {
        assertEquals("20 of tea", get(mesh.ingress("/search?text=tea")).asText())
        assertEquals("""{"text":"Hello, Ann!"}""", post(mesh.ingress("/greeter/greet"), """{"name":"Ann"}""").body())
        assertEquals(202, post(mesh.ingress("/cbor/unsubscribe-all"), "{}").statusCode())
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock = """
            {"sku":"t-1","name":"Tea"}                             | product.brand: missing
            {"sku":"t-1","name":null,"brand":"Acme"}               | product.name: must not be null
            {"sku":"t-1","name":"Tea","brand":"Acme","size":null}  | product.size: must not be null
            {"sku":"t-1","name":"Tea","brand":"Acme","shelf":null} | product.shelf: must not be null
            {"sku":" ","name":"Tea","brand":"Acme"}                | a SKU must not be blank
            {"related":[{"code":" "}]}                             | a SKU must not be blank""",
    )
    fun `invalid JSON is rejected`(product: String, problem: String, mesh: MeshCluster) {
        val response = post(mesh.ingress("/cbor/publish"), """{"product":$product}""")

        assertEquals(400, response.statusCode())
        assertTrue(problem in response.body(), response.body())
    }

    @Test
    fun `OpenAPI shows required and nullable properties`(mesh: MeshCluster) {
        val document = get(mesh.ingress("/openapi.json"))

        val product = document.at("/components/schemas/Product")
        assertEquals(json("""["sku","name","brand"]"""), product["required"])
        assertEquals(
            setOf("note", "weight", "label"),
            product["properties"].properties().filter { "\"null\"" in it.value.toString() }.map { it.key }.toSet(),
        )
        assertEquals(
            setOf("/cbor/publish", "/cbor/search", "/cbor/unsubscribe-all"),
            document["paths"].fieldNames().asSequence().filter { it.startsWith("/cbor/") }.toSet(),
        )
    }

    private fun MeshCluster.ingress(path: String) = uri(node(1), path)

    private fun json(text: String): JsonNode = ObjectMapper().readTree(text)

    private fun get(uri: URI) = json(send(HttpRequest.newBuilder(uri)).body())

    private fun post(uri: URI, body: String) =
        send(HttpRequest.newBuilder(uri).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body)))

    private fun send(request: HttpRequest.Builder) =
        http.send(request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofString())
}
