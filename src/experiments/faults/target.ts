/** What a fault can do to a service. */
export interface Target {
  readonly name: string;
  /** Whether the recorder has started it, and it has not ended. */
  readonly isRunning: boolean;
  /** Stops its processes. @returns a function that continues them */
  suspend(): () => void;
  /** Holds its tapped traffic. @returns a function that ends this */
  disconnect(): () => void;
  /** Ends its processes at once, and resolves when they are gone. */
  crash(): Promise<void>;
  /** Starts it after a crash, and resolves when it is ready or has failed. */
  recover(): Promise<void>;
}
