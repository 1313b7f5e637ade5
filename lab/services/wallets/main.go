// Wallets: `main gateway` takes HTTP and asks `main wallet` on app1 and app2 over gRPC; those use PostgreSQL and Redis.
package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"github.com/golang/protobuf/ptypes/wrappers"
	"github.com/jackc/pgx/v4/pgxpool"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/resolver"
	"google.golang.org/grpc/resolver/manual"
	"google.golang.org/grpc/status"
	redis "gopkg.in/redis.v5"
)

type number = wrappers.Int64Value

var log, _ = zap.NewProduction()

func main() {
	log.Info("starting", zap.String("service", os.Args[1]), zap.String("version", os.Getenv("RELEASE")))
	if os.Args[1] == "gateway" {
		gateway()
	} else {
		wallet()
	}
}

func gateway() {
	backends := manual.NewBuilderWithScheme("static")
	backends.InitialState(resolver.State{Addresses: []resolver.Address{{Addr: "app1:50051"}, {Addr: "app2:50051"}}})
	conn, err := grpc.Dial("static:///wallet", grpc.WithInsecure(), grpc.WithResolvers(backends),
		grpc.WithDefaultServiceConfig(`{"loadBalancingPolicy":"round_robin"}`))
	if err != nil {
		log.Fatal("failed to dial wallet service", zap.Error(err))
	}
	methods := map[string]string{"/balance": "GetBalance", "/topups": "TopUp"}
	handle := func(w http.ResponseWriter, r *http.Request) {
		began, code, answer := time.Now(), 200, &number{}
		ctx, cancel := context.WithTimeout(r.Context(), 5*time.Second)
		defer cancel()
		if method := methods[r.URL.Path]; method == "" {
			code = 404
		} else if id, err := strconv.ParseInt(r.FormValue("wallet"), 10, 64); err != nil {
			log.Warn("invalid wallet id", zap.Error(err))
			code = 400
		} else if err := conn.Invoke(ctx, "/wallet.v1.Wallet/"+method, &number{Value: id}, answer); err != nil {
			log.Error("wallet call failed", zap.String("method", method), zap.Error(err))
			code = map[codes.Code]int{codes.DeadlineExceeded: 504, codes.Unavailable: 503}[status.Code(err)]
			if code == 0 {
				code = 500
			}
		}
		w.WriteHeader(code)
		fmt.Fprint(w, answer.Value)
		log.Info("request", zap.String("method", r.Method), zap.String("path", r.URL.Path), zap.Int("status", code),
			zap.Duration("duration", time.Since(began)), zap.String("remote_addr", r.RemoteAddr))
	}
	log.Info("http server listening", zap.String("addr", ":80"))
	log.Fatal("http server failed", zap.Error(http.ListenAndServe(":80", http.HandlerFunc(handle))))
}

type store struct {
	db    *pgxpool.Pool
	cache *redis.Client
}

func (s store) balance(ctx context.Context, id int64) (cents int64, err error) {
	key := fmt.Sprint("balance:", id)
	if cents, err = s.cache.Get(key).Int64(); err == nil {
		return cents, nil
	} else if err != redis.Nil {
		log.Warn("cache get failed", zap.String("key", key), zap.Error(err))
	}
	if err = s.db.QueryRow(ctx, "select coalesce(sum(cents), 0) from topups where wallet = $1", id).Scan(&cents); err != nil {
		return 0, fmt.Errorf("query balance: %w", err)
	}
	if err := s.cache.Set(key, cents, 10*time.Second).Err(); err != nil {
		log.Warn("cache set failed", zap.String("key", key), zap.Error(err))
	}
	return cents, nil
}

func (s store) topUp(ctx context.Context, id int64) (topup int64, err error) {
	if err = s.db.QueryRow(ctx, "insert into topups (wallet, cents) values ($1, 500) returning id", id).Scan(&topup); err != nil {
		return 0, fmt.Errorf("insert top-up: %w", err)
	}
	return topup, nil
}

func unary(name string, do func(context.Context, int64) (int64, error)) grpc.MethodDesc {
	handle := func(_ interface{}, ctx context.Context, decode func(interface{}) error, _ grpc.UnaryServerInterceptor) (interface{}, error) {
		began, in := time.Now(), &number{}
		if err := decode(in); err != nil {
			return nil, err
		}
		out, err := do(ctx, in.Value)
		call := log.With(zap.String("method", name), zap.Int64("wallet", in.Value), zap.Duration("duration", time.Since(began)))
		if err != nil {
			call.Error("rpc failed", zap.Error(err))
			return nil, status.Error(codes.Internal, err.Error())
		}
		call.Info("rpc finished")
		return &number{Value: out}, nil
	}
	return grpc.MethodDesc{MethodName: name, Handler: handle}
}

func wallet() {
	db, err := pgxpool.Connect(context.Background(), "postgres://wallets:"+os.Getenv("DATABASE_PASSWORD")+"@db/wallets")
	if err != nil {
		log.Fatal("unable to connect to database", zap.Error(err))
	}
	s := store{db, redis.NewClient(&redis.Options{Addr: "redis:6379", ReadTimeout: time.Second, DialTimeout: time.Second})}
	server := grpc.NewServer()
	server.RegisterService(&grpc.ServiceDesc{ServiceName: "wallet.v1.Wallet", HandlerType: (*interface{})(nil),
		Methods: []grpc.MethodDesc{unary("GetBalance", s.balance), unary("TopUp", s.topUp)}}, s)
	listener, err := net.Listen("tcp", ":50051")
	if err != nil {
		log.Fatal("failed to listen", zap.Error(err))
	}
	go server.Serve(listener)
	log.Info("grpc server listening", zap.String("addr", ":50051"))
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	log.Info("shutting down", zap.Stringer("signal", <-stop))
	server.GracefulStop()
	db.Close()
	log.Info("server stopped")
}
