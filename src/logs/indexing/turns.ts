/** Lets the other tasks catch up. `share` is how much of its work the caller has done, from 0 to 1. */
export type Pace = (share: number) => Promise<void>;

const ROUNDS = 32;

/**
 * Runs tasks one at a time, in rounds, so that all advance by about the same share. If time runs out, each has then
 * done a part. The order depends only on the shares that the tasks report.
 * @throws the first error of a task, after all others have ended
 */
export async function inTurns<Item, Result>(
  items: readonly Item[],
  task: (item: Item, pace: Pace) => Promise<Result>,
): Promise<Result[]> {
  const results = new Array<Result>(items.length);
  let failure: { error: unknown } | undefined;
  let waiting: { share: number; resume: () => void }[] = [];
  let limit = 0;
  let endTurn = (): void => {};
  const turn = (start: () => void): Promise<void> =>
    new Promise((resolve) => {
      endTurn = resolve;
      start();
    });
  const pace: Pace = async (share) => {
    if (share >= limit)
      await new Promise<void>((resume) => {
        waiting.push({ share, resume });
        endTurn();
      });
    if (failure !== undefined) throw failure.error;
  };
  const run = async (item: Item, index: number): Promise<void> => {
    try {
      results[index] = await task(item, pace);
    } catch (error) {
      failure ??= { error };
    }
    endTurn();
  };
  for (const [index, item] of items.entries()) if (failure === undefined) await turn(() => run(item, index));
  for (let round = 1; waiting.length > 0; round++) {
    limit = round < ROUNDS ? round / ROUNDS : Number.POSITIVE_INFINITY;
    const due = waiting.filter(({ share }) => share < limit);
    waiting = waiting.filter(({ share }) => !(share < limit));
    for (const { resume } of due) await turn(resume);
  }
  if (failure !== undefined) throw failure.error;
  return results;
}
