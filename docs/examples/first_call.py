import json, ssl, urllib.request

URL = "https://127.0.0.1:7221/holdfast.v1.RecordSetService/"
TLS = ssl.create_default_context(cafile="holdfast-data/certs/ca.crt")
HEADERS = {"Authorization": "Bearer " + open("app.token").read().strip()}


def call(method, **request):
    return urllib.request.urlopen(urllib.request.Request(URL + method, json.dumps(request).encode(), HEADERS), context=TLS)


name = "python.kv.example."
call("PutRecordSets", record_sets=[{"name": name, "type": "A", "ttl_seconds": 60, "values": ["192.0.2.2"]}])
print("get:", json.load(call("GetRecordSets", names=[name]))["endpoints"][0]["recordSets"][0]["values"])
for line in call("WatchRecordSets", selection={"names": [name]}, current_first=True):
    for changed in json.loads(line)["result"].get("endpoints", []):
        print("watch:", [record_set["values"] for record_set in changed.get("recordSets", [])], flush=True)
