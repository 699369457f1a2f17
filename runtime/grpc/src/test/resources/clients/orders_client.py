"""A client of OrdersNode. Usage: python orders_client.py check|slow <addresses>"""

import sys
import time

import grpc

messages, services = grpc.protos_and_services("orders/v1/orders.proto")


def check(client):
    receipt = client.Place(messages.PlaceRequest(item_name="tea", quantity=2))
    print("place:", receipt.items["tea"], messages.State.Name(receipt.state), receipt.due.seconds)
    print("rejected:", client.Place.future(messages.PlaceRequest(quantity=101)).code().name)
    print("count:", *(each.value for each in client.Count(messages.CountRequest(up_to=3))))
    parts = [{"head": {"start": 9007199254740990}}, {"element": 1}, {"element": 2}]
    print("sum:", client.Sum(messages.SumRequest(**part) for part in parts).value)
    print("shout:", *(each.value for each in client.Shout(messages.StringValue(value=line) for line in "aé")))


def slow(client):
    """Reads too slowly to grant any new credit for 40 seconds, and then at full speed."""
    until = time.monotonic() + 40
    count = 0
    for _ in client.Shout(messages.StringValue(value="x" * 10_000) for _ in range(3_000)):
        count += 1
        if time.monotonic() < until:
            time.sleep(1)
    print("received:", count)


mode, addresses = sys.argv[1:]
with grpc.insecure_channel(f"ipv4:{addresses}", [("grpc.enable_http_proxy", 0)]) as channel:
    {"check": check, "slow": slow}[mode](services.OrdersStub(channel))
