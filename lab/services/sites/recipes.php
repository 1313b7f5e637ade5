<?php
// A site of recipes in one file. The RELEASE "related" builds a list that outgrows memory_limit.

function database(): PDO
{
    return new PDO('mysql:host=db;dbname=recipes', 'recipes', getenv('DATABASE_PASSWORD'));
}

function query(string $sql, array $values = []): array
{
    $statement = database()->prepare($sql);
    $statement->execute($values);
    return $statement->fetchAll(PDO::FETCH_ASSOC);
}

function related(array $recipe): array
{
    return range($recipe['id'], 20_000_000);
}

// Stands for a converter that takes its time.
function render_pdf(array $recipe): string
{
    return shell_exec('sleep 6; echo %PDF');
}

function recipe(int $id, string $action): mixed
{
    $recipe = query('SELECT * FROM recipes WHERE id = ?', [$id])[0] ?? null;
    if ($recipe === null) return null;
    if ($action === '/print') return render_pdf($recipe);
    if ($action === '/comments') {
        query('UPDATE recipes SET comments = comments + 1 WHERE id = ?', [$id]);
        return query('INSERT INTO comments (recipe_id, body) VALUES (?, ?)', [$id, bin2hex(random_bytes(30000))]);
    }
    if (getenv('RELEASE') === 'related') $recipe['related'] = count(related($recipe));
    return $recipe + ['grams' => intdiv(1200, (int) ($_GET['servings'] ?? 4))];
}

$path = parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH);
$page = null;
if ($path === '/') $page = query('SELECT id, title FROM recipes ORDER BY id LIMIT 10');
if (preg_match('#^/recipes/(\d+)(/print|/comments)?$#', $path, $parts)) $page = recipe($parts[1], $parts[2] ?? '');
if ($page === null) http_response_code(404);
echo json_encode($page);
