// A tyre dealer on ASP.NET Core: `front` asks two instances of `orders`, which ask `stock`.
var builder = WebApplication.CreateBuilder();
var (role, release, apiKey) = (args[0], builder.Configuration["RELEASE"], builder.Configuration["API_KEY"]);
builder.Logging.AddSimpleConsole(options => options.TimestampFormat = "yyyy-MM-dd HH:mm:ss.fff ");
builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
builder.Services.AddHttpClient("orders", client => client.Timeout = TimeSpan.FromSeconds(8));
builder.Services.AddHttpClient("stock", client =>
{
    client.BaseAddress = new Uri("http://stock:8080");
    client.Timeout = TimeSpan.FromSeconds(5);
    client.DefaultRequestHeaders.Add("X-Api-Key", apiKey);
});
var app = builder.Build();
app.Logger.LogInformation("Starting {Role} {Release}", role, release);

if (role == "front")
{
    string[] instances = ["app1", "app2"];
    var turn = 0;
    app.Map("/tyres/{**rest}", async (HttpRequest request, IHttpClientFactory clients) =>
    {
        var first = Interlocked.Increment(ref turn);
        for (var attempt = 0; ; attempt++)
        {
            var url = $"http://{instances[(first + attempt) % 2]}:8080{request.Path}{request.QueryString}";
            try
            {
                using var response = await clients.CreateClient("orders").SendAsync(new(new(request.Method), url));
                var body = await response.Content.ReadAsStringAsync();
                return Results.Text(body, "application/json", statusCode: (int)response.StatusCode);
            }
            catch (HttpRequestException error) when (attempt == 0)
            {
                app.Logger.LogWarning(error, "Request to {Url} failed, trying the next instance", url);
            }
        }
    });
}

if (role == "orders")
{
    var brochures = new System.Collections.Concurrent.ConcurrentBag<byte[]>();
    app.MapGet("/tyres/{id:int}", async (int id, int? axles, IHttpClientFactory clients) =>
    {
        // Release 3.1.0 keeps what it should let go.
        if (release == "3.1.0") brochures.Add(new byte[20_000_000]);
        var level = await clients.CreateClient("stock").GetFromJsonAsync<Level>($"/levels/{id}");
        return new { id, perAxle = level.Count / (axles ?? 2) };
    });
    app.MapPost("/tyres/{id:int}/orders", async (int id, IHttpClientFactory clients) =>
    {
        using var response = await clients.CreateClient("stock").PostAsync($"/reservations/{id}", null);
        response.EnsureSuccessStatusCode();
        app.Logger.LogInformation("Order {OrderId} placed for tyre {TyreId}", Guid.NewGuid(), id);
        return Results.Created();
    });
}

if (role == "stock")
{
    app.Use(async (context, next) =>
    {
        if (context.Request.Headers["X-Api-Key"] == apiKey) await next(context);
        else context.Response.StatusCode = 401;
    });
    app.MapGet("/levels/{id:int}", (int id) => new Level(id, 4 * id));
    app.MapPost("/reservations/{id:int}", async (int id) =>
    {
        await File.WriteAllTextAsync($"/srv/disk/{Guid.NewGuid()}.json", $"{{\"tyre\":{id}}}");
        app.Logger.LogInformation("Reserved tyre {TyreId}", id);
    });
}

app.Run(role == "front" ? "http://*:80" : "http://*:8080");

record Level(int Id, int Count);
